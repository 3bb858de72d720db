// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/writes/undo_step.h"

#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/writes/write_words.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace ringmaster {

namespace {

// One attempt at a step.
struct UndoCall {
    NodeClient* client;
    Key key;
    std::chrono::milliseconds age;
    QObject* context;
    ClientCallback<ClientValue> done;

    void refuse() const
    {
        ClientError error;
        error.word = ErrorWord::PreconditionFailed;
        error.message = WriteWords::tr("The key has changed since, or has too many siblings.");
        done(tl::unexpected(error));
    }

    QList<WholeValue> aged(QList<WholeValue> values) const
    {
        for (WholeValue& value : values)
            value.ttl = ttlAfter(value.ttl, age);
        return values;
    }

    // Writes the values as siblings in place of what `seen` covers. Without values it deletes.
    void restore(QList<WholeValue> values, const QByteArray& seen, ClientOptions condition) const
    {
        condition.idempotencyId = newWriteName();
        if (values.isEmpty())
            return client->remove(key, seen, condition, context, done);
        const WholeValue first = values.takeFirst();
        client->put(key, first, seen, condition, context,
                    [call = *this, values, seen](const ClientResult<ClientValue>& written) {
                        if (written && !values.isEmpty())
                            call.restore(values, seen, {});
                        else
                            call.done(written);
                    });
    }
};

UndoStep stepAfterRead(const Key& key, const std::function<void(const UndoCall&, const ClientValue&)>& revert)
{
    const auto run = [key, revert](NodeClient& client, std::chrono::milliseconds age, QObject* context,
                                   const ClientCallback<ClientValue>& done) {
        const UndoCall call{.client = &client, .key = key, .age = age, .context = context, .done = done};
        client.get(key, {.needsContentTypes = true}, context,
                   [call, revert](const ClientResult<ClientValue>& read) {
                       if (read)
                           revert(call, *read);
                       else
                           call.done(read);
                   });
    };
    return {key, run};
}

// Nodes count a TTL from the write, and the window counts the age from the later answer.
bool mayHaveExpired(std::chrono::seconds ttl, std::chrono::milliseconds age)
{
    constexpr std::chrono::seconds longestAnswer{5};
    return ttl.count() > 0 && age + longestAnswer >= ttl;
}

// Finds the written version by its content, because the undo of a later write has given it another dot.
void revertReplacement(const KeyReplacement& change, const UndoCall& call, const ClientValue& present)
{
    if (present.siblings.isEmpty()) {
        if (change.after && !mayHaveExpired(change.after->ttl, call.age))
            return call.refuse();
        if (change.before->isEmpty())
            return call.done(present);
        return call.restore(call.aged(*change.before), present.context, {.ifAbsent = true});
    }
    QList<WholeValue> others = wholeValuesOf(present.siblings);
    const auto own = std::ranges::find_if(std::as_const(others), [&](const WholeValue& each) {
        return change.after && each.bytes == change.after->bytes &&
               each.contentType == change.after->contentType;
    });
    // The context of one sibling also covers older ones of its actor, so the undo replaces all siblings. Only
    // the first write is atomic with that, and so only one other value can be kept safely.
    if (own == others.cend() || present.siblings.size() + present.siblingsLeft > 2 ||
        others.size() < present.siblings.size())
        return call.refuse();
    others.erase(own);
    call.restore(others + call.aged(*change.before), present.context, {.ifUnchanged = true});
}

// Returns the changes that lead back from the update, without those that would change nothing.
std::vector<crdt::Change> inverseChanges(const KeyUpdate& change)
{
    using Verb = crdt::Change::Verb;
    const crdt::Value before = itemsOf(change.before, change.order.update.type);
    std::vector<crdt::Change> inverse;
    for (const auto& [verb, item] : change.order.update.changes) {
        const std::optional<crdt::Item> old = itemNamed(before, item.name);
        if (verb == Verb::Increment)
            inverse.push_back({verb, {.name = item.name, .number = -item.number.value_or(0)}});
        else if (old && (verb == Verb::Remove || *old != item))
            inverse.push_back({Verb::Put, *old});
        else if (!old && verb == Verb::Put)
            inverse.push_back({Verb::Remove, {item.name}});
    }
    return inverse;
}

// Other items may have changed meanwhile, and so may a number to which the update has only added.
bool isStillInEffect(const crdt::Update& update, const ClientValue& present)
{
    using Verb = crdt::Change::Verb;
    if (!present.siblings.isEmpty() && commonCrdtType(present.siblings) != update.type)
        return false;
    const crdt::Value items = itemsOf(present.siblings.value(0).whole(), update.type);
    return std::ranges::all_of(update.changes, [&](const crdt::Change& one) {
        const std::optional<crdt::Item> held = itemNamed(items, one.item.name);
        return one.verb == Verb::Put ? held == one.item : held.has_value() == (one.verb == Verb::Increment);
    });
}

void revertUpdate(const KeyUpdate& change, const UndoCall& call, const ClientValue& present)
{
    const UpdateOrder& order = change.order;
    const WholeValue before = change.before.value_or(WholeValue());
    if (present.siblings.isEmpty() && !before.bytes.isEmpty() && mayHaveExpired(order.ttl, call.age))
        return call.restore(call.aged({before}), present.context, {.ifAbsent = true});
    if (!isStillInEffect(order.update, present))
        return call.refuse();
    const crdt::Update inverse{order.update.type, inverseChanges(change), order.update.scope};
    call.client->update(call.key, inverse, ttlAfter(before.ttl, call.age), {.idempotencyId = newWriteName()},
                        call.context, call.done);
}

} // namespace

QList<UndoStep> undoStepsOf(const KeyReplacement& change)
{
    if (!change.before)
        return {};
    return {stepAfterRead(change.key, std::bind_front(revertReplacement, change))};
}

QList<UndoStep> undoStepsOf(const KeyUpdate& change)
{
    const auto isReversible = [&](const crdt::Change& one) {
        return one.verb == crdt::Change::Verb::Increment
                   ? one.item.number != std::numeric_limits<qint64>::min()
                   : change.before.has_value();
    };
    if (!std::ranges::all_of(change.order.update.changes, isReversible))
        return {};
    if (change.order.setsExpiry() ? !change.before : inverseChanges(change).empty())
        return {};
    return {stepAfterRead(change.order.key, std::bind_front(revertUpdate, change))};
}

QList<UndoStep> undoStepsOfIncrement(const Key& strictKey, qint64 by)
{
    if (by == std::numeric_limits<qint64>::min())
        return {};
    return {stepAfterRead(strictKey, [by](const UndoCall& call, const ClientValue& present) {
        if (present.siblings.isEmpty())
            return call.refuse();
        call.client->increment(call.key, -by, {}, {.idempotencyId = newWriteName()}, call.context, call.done);
    })};
}

} // namespace ringmaster
