// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/writes/key_writer.h"

#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/base/decimal.h"
#include "nodecore/client/merging_value.h"
#include "nodecore/client/rewrite.h"
#include "nodecore/engine/version/kinds.h"
#include "ui/session/journal.h"
#include "ui/session/session.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

// A node stores a counter, a set or a map in its own spelling.
KeyReplacement asStored(KeyReplacement change, const ClientValue& answer)
{
    if (change.after && answer.siblings.size() == 1 && answer.siblings.first().crdtType())
        change.after->bytes = answer.siblings.first().value;
    return change;
}

KeyUpdate keepingNumbers(KeyUpdate change)
{
    if (!traitsOf(change.order.update.type).itemsHaveValues)
        return change;
    const crdt::Value before = itemsOf(change.before, change.order.update.type);
    for (auto& [verb, item] : change.order.update.changes) {
        const std::optional<crdt::Item> old = itemNamed(before, item.name);
        const std::optional<qint64> number = exactDecimal(item.bytes.trimmed());
        if (verb == crdt::Change::Verb::Put && old && old->number && number)
            item = {.name = item.name, .number = number};
    }
    return change;
}

// The read of a key that is in conflict does not tell what an update meets.
std::optional<WholeValue> valueBeforeUpdate(const ClientResult<ClientValue>& read)
{
    if (!read || read->siblings.size() > 1)
        return std::nullopt;
    return read->siblings.value(0).whole();
}

QList<UndoStep> undoStepsOfEdit(const KeyEdit& edit, const KeyEditOutcome& outcome)
{
    const WholeValue kept = keptValueOf(edit.opened.siblings);
    const WholeValue after = edit.change().appliedTo(kept);
    const std::optional<crdt::Type> kind = commonCrdtType(edit.opened.siblings);
    if (kind && !edit.newName && after.bytes == kept.bytes && after.contentType == kept.contentType)
        return undoStepsOf(KeyUpdate{{edit.key, expiryUpdate(*kind), after.ttl}, kept}, outcome.value);
    const QList<WholeValue> before = wholeValuesOf(edit.opened.siblings);
    if (!edit.newName)
        return undoStepsOf(asStored({edit.key, before, after}, outcome.value));
    // The old name comes back first, so that a failure in between loses nothing.
    const KeyReplacement creation = asStored({*edit.newName, QList<WholeValue>(), after}, outcome.value);
    QList<UndoStep> steps{checkOf(creation)};
    if (outcome.kind == KeyEditOutcome::Kind::Saved)
        steps += undoStepsOf(KeyReplacement{edit.key, before});
    return steps + undoStepsOf(creation);
}

// Notes the write in the journal when it has ended. client: null for a write of an editor or a merge.
ClientCallback<ClientValue> journaling(Session& session, const UserPort* client, const KeyReplacement& change,
                                       const QByteArray& context, std::optional<int> quorum,
                                       ClientCallback<ClientValue> done)
{
    Journal::Request write{.kind =
                               change.after ? Journal::Request::Kind::Put : Journal::Request::Kind::Delete,
                           .key = change.key,
                           .client = client ? client->name() : QLatin1String(Journal::editor),
                           .via = client ? client->through() : QString(),
                           .quorum = quorum,
                           .context = context,
                           .value = change.after.value_or(WholeValue()).bytes};
    if (const KeyProbe& probe = session.keyAnswers(); probe.key() == change.key && probe.value())
        write.shown = probe.value()->siblings;
    for (const WholeValue& value : change.before.value_or(QList<WholeValue>()))
        write.before.append(value.bytes);
    return [&session, write, done = std::move(done)](const ClientResult<ClientValue>& answer) {
        session.journal().add(write, answer);
        done(answer);
    };
}

// An undo has deleted the key, or has replaced it by its first sibling and added the others blindly.
void noteUndo(Journal& journal, const Key& key, ClientValue restored)
{
    if (commonCrdtType(restored.siblings))
        return;
    QList<ClientSibling> values = std::exchange(restored.siblings, {});
    values.removeIf([](const ClientSibling& sibling) { return sibling.deleted; });
    Journal::Request write{.kind = Journal::Request::Kind::Delete,
                           .key = key,
                           .client = QLatin1String(Journal::editor),
                           .context = Journal::unknownContext};
    if (values.isEmpty())
        journal.add(write, restored);
    write.kind = Journal::Request::Kind::Put;
    for (const ClientSibling& value : std::as_const(values)) {
        write.value = value.value;
        restored.siblings.append(value);
        journal.add(write, restored);
        write.context.clear();
    }
}

template <class T>
std::function<void(const ClientError&)> failing(const ClientCallback<T>& done)
{
    return [done](const ClientError& error) { done(std::unexpected(error)); };
}

} // namespace

KeyWriter::KeyWriter(Session& session)
    : m_session(session)
{}

NodeClient& KeyWriter::clientOf(const Key& key) const
{
    return clientFor(key, m_session.source(), m_session.facts());
}

// The coordinator has the write, whereas the other side of a split would take its lack for a later change.
NodeClient& KeyWriter::clientOf(const Undo& undo) const
{
    const Key& key = undo.steps.first().key;
    const auto isOnSide = [&](const ClusterSide& side) { return side.members.contains(undo.coordinator); };
    const bool isSplitOff =
        m_session.facts().sides.size() > 1 && std::ranges::any_of(m_session.facts().sides, isOnSide);
    if (isStrict(m_session.facts(), key) || !isSplitOff)
        return clientOf(key);
    return m_session.source().clientOf(undo.coordinator);
}

void KeyWriter::ask(const WriteQuestion& question, QObject* context, const std::function<void()>& agreed,
                    const std::function<void(const ClientError&)>& declined)
{
    if (question.losses.isEmpty() || !m_session.mark().production)
        return agreed();
    Q_EMIT consentNeeded(question, [waiting = QPointer(context), agreed, declined](bool isAgreed) {
        if (!waiting)
            return;
        if (isAgreed)
            return agreed();
        ClientError error;
        error.message = tr("You have cancelled the write.");
        declined(error);
    });
}

void KeyWriter::permitJob(const WriteQuestion& question, QObject* context, const std::function<void()>& begin)
{
    const auto agreed = [this, begin] {
        push({.report = tr("A job has written many keys.")});
        begin();
    };
    ask(question, context, agreed, [](const ClientError&) {});
}

void KeyWriter::replace(const KeyReplacement& change, QObject* context, const Send& send,
                        ClientCallback<ClientValue> done)
{
    const auto take = [this, change, done](const ClientResult<ClientValue>& answer) {
        if (answer)
            remember(WriteWords::report(change, *answer), undoStepsOf(asStored(change, *answer)), *answer);
        done(answer);
    };
    ask(
        WriteWords::question(change), context, [send, take] { send(take); }, failing(done));
}

PendingCall KeyWriter::write(KeyValuePort& port, const WriteOrder& order, ClientCallback<ClientValue> done,
                             const UserPort* client)
{
    // Without a context a write replaces nothing, unless it joins a counter, a set or a map.
    const bool onlyAdds =
        order.ifAbsent || (order.context.isEmpty() && !crdt::typeOfContent(order.value.contentType));
    const KeyReplacement change{order.key, onlyAdds ? QList<WholeValue>() : order.replaced, order.value};
    auto call = std::make_unique<QObject>();
    const auto send = [&port, order, owner = call.get()](const ClientCallback<ClientValue>& take) {
        port.write(order, take).release()->setParent(owner);
    };
    replace(change, call.get(), send,
            journaling(m_session, client, change, order.context, order.quorum, std::move(done)));
    return call;
}

PendingCall KeyWriter::remove(const WriteOrder& order, ClientCallback<ClientValue> done)
{
    auto call = std::make_unique<QObject>();
    const auto send = [this, order, owner = call.get()](const ClientCallback<ClientValue>& take) {
        clientOf(order.key).remove(order.key, order.context, {.idempotencyId = order.idempotencyId}, owner,
                                   take);
    };
    const KeyReplacement change{order.key, order.replaced};
    replace(change, call.get(), send,
            journaling(m_session, nullptr, change, order.context, {}, std::move(done)));
    return call;
}

void KeyWriter::restore(const Key& key, const KeyPast& past, const ClientVersion& earlier, QObject* context,
                        ClientCallback<ClientValue> done)
{
    const auto send = [=, this](const ClientCallback<ClientValue>& take) {
        writeUndo(clientOf(key), key, past, earlier, {.idempotencyId = newWriteName()}, context, take);
    };
    const KeyReplacement change{key, wholeValuesOf(past.present.siblings), earlier.whole()};
    replace(change, context, send,
            journaling(m_session, nullptr, change, Journal::unknownContext, {}, std::move(done)));
}

void KeyWriter::save(const KeyEdit& edit, QObject* context, ClientCallback<KeyEditOutcome> done)
{
    const auto take = [this, edit, done](const ClientResult<KeyEditOutcome>& outcome) {
        using Kind = KeyEditOutcome::Kind;
        if (outcome && (outcome->kind == Kind::Saved || outcome->kind == Kind::OldKeyLeft))
            remember(WriteWords::report(edit, *outcome), undoStepsOfEdit(edit, *outcome), outcome->value);
        if (outcome && outcome->kind == Kind::Saved && !edit.newName)
            journaling(m_session, nullptr,
                       {edit.key, wholeValuesOf(edit.opened.siblings), WholeValue{edit.value}},
                       edit.opened.context, {}, [](auto) {})(outcome->value);
        done(outcome);
    };
    const auto send = [=, this] { saveKeyEdit(clientOf(edit.key), edit, context, take); };
    ask(WriteWords::question(edit), context, send, failing(done));
}

void KeyWriter::update(NodeClient& client, const UpdateOrder& order, QObject* context,
                       ClientCallback<ClientValue> done)
{
    const UserPort& acting = m_session.port();
    const bool isThrough =
        !acting.through().isEmpty() && &client == &m_session.source().clientOf(acting.through());
    Journal::Request noted{.kind = Journal::Request::Kind::Update,
                           .key = order.key,
                           .client = acting.name(),
                           .via = isThrough ? acting.through() : QString(),
                           .quorum = order.quorum,
                           .update = order.update};
    if (const KeyProbe& shown = m_session.keyAnswers();
        shown.key() == order.key && shown.value() && commonCrdtType(shown.value()->siblings))
        noted.before = {shown.value()->siblings.first().value};
    done = [this, noted, answered = std::move(done)](const ClientResult<ClientValue>& result) {
        m_session.journal().add(noted, result);
        answered(result);
    };
    const std::vector<crdt::Change>& changes = order.update.changes;
    const bool onlyCounts = std::ranges::count(changes, crdt::Change::Verb::Increment, &crdt::Change::verb) ==
                            std::ssize(changes);
    if (order.ifAbsent)
        return sendUpdate(client, {order, WholeValue()}, context, std::move(done));
    if (onlyCounts && !order.setsExpiry())
        return sendUpdate(client, {order}, context, std::move(done));
    // The question, the report and the undo need the items that the update meets.
    auto* reading = new QObject(context);
    const auto take = [=, this, &client](const ClientResult<ClientValue>& read) {
        reading->deleteLater();
        sendUpdate(client, keepingNumbers({order, valueBeforeUpdate(read)}), context, done);
    };
    NodeClientPort port(client);
    BackgroundReads& reads = m_session.source().backgroundReads();
    reads.read(port, {.key = order.key, .quorum = order.quorum}, take).release()->setParent(reading);
}

void KeyWriter::sendUpdate(NodeClient& client, const KeyUpdate& change, QObject* context,
                           ClientCallback<ClientValue> done)
{
    const auto take = [this, change, done](ClientResult<ClientValue> result) {
        if (!result && result.error().mayExist)
            result.error().message.prepend(WriteWords::doubt(change.order.update) + u' ');
        // The last item is gone. A read would not show the tombstone either.
        if (result && std::ranges::all_of(result->siblings, &ClientSibling::deleted))
            result->siblings.clear();
        if (result)
            remember(WriteWords::report(change), undoStepsOf(change, *result), *result);
        done(std::move(result));
    };
    const auto send = [&client, order = change.order, context, take] {
        const ClientOptions options{.quorum = order.quorum,
                                    .idempotencyId = newWriteName(),
                                    .trace = true,
                                    .ifAbsent = order.ifAbsent};
        client.update(order.key, order.update, order.ttl, options, context, take);
    };
    ask(WriteWords::question(change), context, send, failing(done));
}

void KeyWriter::increment(NodeClient& client, const Key& key, qint64 by, std::chrono::seconds ttl,
                          const ClientOptions& options, QObject* context, ClientCallback<ClientValue> done)
{
    client.increment(
        key, by, ttl, options, context,
        [this, key, by, done = std::move(done)](const ClientResult<ClientValue>& sum) {
            if (sum)
                remember(WriteWords::reportOfIncrement(key, by), undoStepsOfIncrement(key, by, *sum), *sum);
            if (sum && !sum->siblings.isEmpty())
                return journaling(m_session, &m_session.port(), {key, {}, sum->siblings.first().whole()},
                                  Journal::unknownContext, {}, done)(sum);
            done(sum);
        });
}

void KeyWriter::remember(const QString& report, const QList<UndoStep>& steps, const ClientValue& answer)
{
    push({.report = report, .steps = steps, .coordinator = answer.quorum.coordinator});
    Q_EMIT wrote(report, !steps.isEmpty());
}

void KeyWriter::push(Undo undo)
{
    undo.age.start();
    m_undos.append(undo);
    if (m_undos.size() > mostUndos)
        m_undos.removeFirst();
}

void KeyWriter::permitUndo(const QString& report, QObject* context, const std::function<void()>& begin)
{
    ask({tr("Undo this write for all clients?"), {report}, tr("Undo the write")}, context, begin,
        [](const ClientError&) {});
}

void KeyWriter::reportJob(const QString& report, const std::function<void()>& undo)
{
    for (Undo& earlier : m_undos)
        earlier.job = nullptr;
    push({.report = report, .job = undo});
    Q_EMIT wrote(report, undo != nullptr);
}

void KeyWriter::setUndoOfJob(const QString& report, const std::function<void()>& undo)
{
    m_undos.removeIf([](const Undo& each) { return each.job != nullptr; });
    if (undo)
        push({.report = report, .job = undo});
    Q_EMIT undoWithdrawn();
}

void KeyWriter::forgetUndos()
{
    m_undos.clear();
    m_undoing.reset();
    Q_EMIT undoWithdrawn();
}

void KeyWriter::undo()
{
    if (m_undoing)
        return;
    if (m_undos.isEmpty())
        return Q_EMIT undoFailed(tr("There is no write to undo."));
    const QString report = m_undos.last().report;
    if (m_undos.last().steps.isEmpty() && !m_undos.last().job) {
        m_undos.removeLast();
        const QString next =
            m_undos.isEmpty() ? QString() : tr(" Undo again to take back the write before it.");
        return Q_EMIT undoFailed(tr("%1 That has no undo.").arg(report) + next);
    }
    const auto agreed = [this, report] {
        if (m_undos.isEmpty() ||
            m_undos.last().report != report) // a slow write was answered during the question
            return Q_EMIT undoFailed(tr("Nothing was undone, because another write has ended meanwhile."));
        if (const std::function<void()> job = m_undos.last().job)
            return job();
        m_undoing = std::make_unique<QObject>();
        continueUndo(m_undos.takeLast());
    };
    permitUndo(report, this, agreed);
}

void KeyWriter::continueUndo(Undo undo)
{
    const UndoStep step = undo.steps.first();
    const std::chrono::milliseconds age(undo.age.elapsed());
    NodeClient& client = clientOf(undo);
    const auto take = [this, undo = std::move(undo)](const ClientResult<ClientValue>& answer) {
        const Key key = undo.steps.first().key;
        if (answer && std::ranges::count(undo.steps, key, &UndoStep::key) == 1) // an earlier one only checks
            noteUndo(m_session.journal(), key, *answer);
        Q_EMIT keyRestored(key);
        if (answer && undo.steps.size() > 1)
            return continueUndo({.report = undo.report,
                                 .steps = undo.steps.sliced(1),
                                 .coordinator = undo.coordinator,
                                 .age = undo.age});
        finish(m_undoing);
        if (answer)
            return Q_EMIT wrote(tr("Undone: %1").arg(undo.report), false);
        // Another attempt at an increment that may have counted would count twice.
        const ClientError& error = answer.error();
        if (error.word != ErrorWord::PreconditionFailed &&
            (!error.mayExist || undo.steps.first().isRepeatable))
            m_undos.append(undo);
        Q_EMIT undoFailed(
            (error.mayExist ? tr("The undo of %1 is not complete: %2") : tr("%1 stays as it is: %2"))
                .arg(briefBytes(key.bytes()), visibleText(error.message)));
    };
    step.run(client, age, m_undoing.get(), take);
}

} // namespace ringmaster
