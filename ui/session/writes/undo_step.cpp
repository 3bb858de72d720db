// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/writes/undo_step.h"

#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/writes/write_words.h"

#include <algorithm>
#include <limits>
#include <memory>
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

    void refuse(const QString& why = WriteWords::tr("The key has changed since.")) const
    {
        ClientError error;
        error.word = ErrorWord::PreconditionFailed;
        error.message = why;
        done(std::unexpected(error));
    }

    QList<WholeValue> aged(QList<WholeValue> values) const
    {
        for (WholeValue& value : values)
            value.ttl = ttlAfter(value.ttl, age);
        return values;
    }

    // Writes the values as siblings in place of what `seen` covers. Without values it deletes. Only the
    // first write has the context: a version that all had read would count as their ancestor in a merge.
    void restore(QList<WholeValue> values, const QByteArray& seen, ClientOptions condition) const
    {
        condition.idempotencyId = newWriteName();
        if (values.isEmpty())
            return client->remove(key, seen, condition, context, done);
        const WholeValue first = values.takeFirst();
        client->put(key, first, seen, condition, context,
                    [call = *this, values, seen](const ClientResult<ClientValue>& written) {
                        if (written && !values.isEmpty())
                            call.afterWrite().restore(values, {}, {});
                        else
                            call.done(written);
                    });
    }

    // From now on, a failure leaves the key partly restored.
    UndoCall afterWrite() const
    {
        UndoCall call = *this;
        call.done = [told = done](ClientResult<ClientValue> result) {
            if (!result)
                result.error().mayExist = true;
            told(result);
        };
        return call;
    }
};

UndoStep stepAfterRead(const Key& key, const std::function<void(const UndoCall&, const ClientValue&)>& revert)
{
    const auto run = [key, revert](NodeClient& client, std::chrono::milliseconds age, QObject* context,
                                   const ClientCallback<ClientValue>& done) {
        const UndoCall call{.client = &client, .key = key, .age = age, .context = context, .done = done};
        client.get(key, {}, context, [call, revert](const ClientResult<ClientValue>& read) {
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

// False if another client has removed or added the expiry, or has put it off.
bool keepsExpiry(std::chrono::seconds written, std::chrono::seconds present)
{
    return (written.count() == 0) == (present.count() == 0) && present <= written;
}

bool haveSameContent(const WholeValue& a, const WholeValue& b)
{
    return a.bytes == b.bytes && a.contentType == b.contentType;
}

// Takes back a write that has replaced the key's values. Each earlier sibling needs a write of its own, so an
// attempt can fail halfway, and the next one then adds the rest.
class ReplacementUndo {
public:
    explicit ReplacementUndo(KeyReplacement change)
        : m_change(std::move(change))
    {}

    // Finds the written version by its content, because the undo of a later write has given it another dot.
    void revert(const UndoCall& call, const ClientValue& present)
    {
        if (present.siblings.isEmpty())
            return revertAbsence(call, present);
        QList<WholeValue> others = wholeValuesOf(present.siblings);
        if (isPartOfTarget(others))
            return addRest(call, others, present);
        const auto own = std::ranges::find_if(std::as_const(others), [this](const WholeValue& each) {
            return m_change.after && haveSameContent(each, *m_change.after) &&
                   keepsExpiry(m_change.after->ttl, each.ttl);
        });
        // The context of one sibling also covers older ones of its actor, so the undo replaces all siblings.
        // Another client's value can be written back safely, and in its order, only if it is the sole one.
        const qsizetype mostSiblings = m_change.before->isEmpty() ? 2 : 1;
        if (own == others.cend())
            return call.refuse();
        if (present.siblings.size() + present.siblingsLeft > mostSiblings ||
            others.size() < present.siblings.size())
            return call.refuse(WriteWords::tr("The key has siblings of other writes."));
        others.erase(own);
        m_kept = others;
        call.restore(target(call), present.context, {.ifUnchanged = true});
    }

private:
    QList<WholeValue> target(const UndoCall& call) const { return *m_kept + call.aged(*m_change.before); }

    void revertAbsence(const UndoCall& call, const ClientValue& present)
    {
        if (m_change.before->isEmpty() && m_kept && m_kept->isEmpty())
            return call.done(present);
        if (m_change.after && !mayHaveExpired(m_change.after->ttl, call.age))
            return call.refuse();
        if (m_change.before->isEmpty())
            return call.done(present);
        m_kept.emplace();
        call.restore(target(call), present.context, {.ifAbsent = true});
    }

    bool isPartOfTarget(const QList<WholeValue>& values) const
    {
        return m_kept && !values.isEmpty() && std::ranges::all_of(values, [this](const WholeValue& value) {
                   return std::ranges::any_of(*m_kept + *m_change.before,
                                              std::bind_front(haveSameContent, value));
               });
    }

    void addRest(const UndoCall& call, const QList<WholeValue>& written, const ClientValue& present) const
    {
        QList<WholeValue> rest = target(call);
        rest.removeIf([&](const WholeValue& value) {
            return std::ranges::any_of(written, std::bind_front(haveSameContent, value));
        });
        if (rest.isEmpty())
            return call.done(present);
        call.afterWrite().restore(rest, {}, {});
    }

    const KeyReplacement m_change;
    std::optional<QList<WholeValue>> m_kept; // of other clients; nothing until an attempt has begun to write
};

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

// Other items may have changed meanwhile. A number that has changed may no longer include the increment,
// because another client may have deleted it and counted anew.
bool isStillInEffect(const crdt::Update& update, const WholeValue& written, const ClientValue& present)
{
    if (!present.siblings.isEmpty() && commonCrdtType(present.siblings) != update.type)
        return false;
    const crdt::Value after = itemsOf(written, update.type);
    const crdt::Value items = itemsOf(present.siblings.value(0).whole(), update.type);
    return std::ranges::all_of(update.changes, [&](const crdt::Change& one) {
        return itemNamed(items, one.item.name) == itemNamed(after, one.item.name);
    });
}

void revertUpdate(const KeyUpdate& change, const WholeValue& written, const UndoCall& call,
                  const ClientValue& present)
{
    const UpdateOrder& order = change.order;
    const WholeValue before = change.before.value_or(WholeValue());
    if (present.siblings.isEmpty() && !before.bytes.isEmpty() && mayHaveExpired(order.ttl, call.age))
        return call.restore(call.aged({before}), present.context, {.ifAbsent = true});
    const bool hasOtherExpiry = order.setsExpiry() && !keepsExpiry(order.ttl, present.siblings.value(0).ttl);
    if (hasOtherExpiry || !isStillInEffect(order.update, written, present))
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
    UndoStep step = stepAfterRead(
        change.key, std::bind_front(&ReplacementUndo::revert, std::make_shared<ReplacementUndo>(change)));
    step.isRepeatable = true;
    return {step};
}

QList<UndoStep> undoStepsOf(const KeyUpdate& change, const ClientValue& written)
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
    return {stepAfterRead(change.order.key,
                          std::bind_front(revertUpdate, change, written.siblings.value(0).whole()))};
}

QList<UndoStep> undoStepsOfIncrement(const Key& strictKey, qint64 by, const ClientValue& written)
{
    if (by == std::numeric_limits<qint64>::min())
        return {};
    return {stepAfterRead(strictKey, [by, sum = written.siblings.value(0).value](const UndoCall& call,
                                                                                 const ClientValue& present) {
        if (present.siblings.isEmpty() || present.siblings.first().value != sum)
            return call.refuse();
        call.client->increment(call.key, -by, {}, {.idempotencyId = newWriteName()}, call.context, call.done);
    })};
}

UndoStep checkOf(const KeyReplacement& change)
{
    return stepAfterRead(change.key, [written = change.after.value_or(WholeValue())](
                                         const UndoCall& call, const ClientValue& present) {
        const bool isAsWritten = present.siblings.isEmpty()
                                     ? mayHaveExpired(written.ttl, call.age)
                                     : present.siblings.size() == 1 &&
                                           haveSameContent(present.siblings.first().whole(), written) &&
                                           keepsExpiry(written.ttl, present.siblings.first().ttl);
        if (isAsWritten)
            call.done(present);
        else
            call.refuse();
    });
}

} // namespace ringmaster
