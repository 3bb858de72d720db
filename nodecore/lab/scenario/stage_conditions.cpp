// SPDX-License-Identifier: GPL-3.0-or-later
// Stage: the conditions of "wait" and "expect". Each function looks once.
#include "nodecore/client/client_json.h"
#include "nodecore/lab/scenario/stage.h"
#include "nodecore/protocol/route.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

// A condition that holds needs no remark.
Verdict holdsIf(bool holds, const QString& otherwise)
{
    return {holds, holds ? QString() : otherwise};
}

bool areSameValues(const QByteArrayList& a, const QByteArrayList& b)
{
    return std::is_permutation(a.begin(), a.end(), b.begin(), b.end());
}

QByteArrayList itemsIn(KeyKind kind, const QByteArrayList& values)
{
    QByteArrayList items;
    for (const QByteArray& value : values)
        items += itemsOf(kind, value);
    return items;
}

Verdict judgeCopy(const Statement& statement, KeyKind kind, const QString& node, const ClientKeyHistory& copy)
{
    const QList<ClientVersion> versions = presentVersions(copy.versions);
    const QByteArrayList values = itemsIn(kind, livingValues(versions));
    const QString held = !values.isEmpty()    ? quotedValues(values)
                         : versions.isEmpty() ? u"nothing"_s
                                              : u"a tombstone"_s;
    const bool lacksTombstone = statement.verb == Verb::HoldsTombstone && versions.isEmpty();
    const QByteArrayList wanted = statement.verb == Verb::Counts
                                      ? QByteArrayList{QByteArray::number(qint64(statement.number))}
                                      : statement.values;
    return holdsIf(areSameValues(values, wanted) && !lacksTombstone, u"%1 holds %2"_s.arg(node, held));
}

Verdict judgeTrace(Verb verb, const QStringList& nodes, const ClientTrace& trace)
{
    QStringList standIns;
    QStringList repaired;
    for (const ClientTraceStep& step : trace.steps) {
        const QString node = step.node.isEmpty() ? trace.node : step.node;
        if (step.event == TraceEvent::HintKept || (step.event == TraceEvent::Asked && !step.owner.isEmpty()))
            standIns.append(u"%1 stood in for %2"_s.arg(node, step.owner));
        if (step.event == TraceEvent::Repaired)
            repaired.append(node);
    }
    if (verb == Verb::Repaired)
        return holdsIf(repaired.contains(nodes.first()),
                       u"the request did not repair %1"_s.arg(nodes.first()));
    const bool holds = verb == Verb::NoStandIn
                           ? standIns.isEmpty()
                           : standIns.contains(u"%1 stood in for %2"_s.arg(nodes.first(), nodes.last()));
    return holdsIf(holds, standIns.value(0, u"no node stood in"_s));
}

} // namespace

void Stage::check(const Statement& statement, const QStringList& nodes, const Done& done)
{
    const QString node = nodes.value(0);
    switch (statement.verb) {
    case Verb::Holds:
    case Verb::HoldsNoValue:
    case Verb::HoldsTombstone:
    case Verb::Counts:
        return checkCopy(statement, node, done);
    case Verb::HoldsKeys:
        return client(node).density(1, this, judged<QList<qint64>>(node, done, [](const QList<qint64>& keys) {
                                        return Verdict{keys.value(0) > 0, u"%1 keys"_s.arg(keys.value(0))};
                                    }));
    case Verb::SeesDown:
    case Verb::SeesUp:
        return checkView(node, {nodes.last()}, statement.verb == Verb::SeesUp, done);
    case Verb::AllUp:
        return checkAllUp(done);
    case Verb::KeepsHint:
        return client(node).hints(this, judged<ClientHints>(node, done, [nodes](const ClientHints& hints) {
                                      const auto isForIt = [&](const ClientHints::Owed& owed) {
                                          return owed.to == nodes.last() && owed.hints > 0;
                                      };
                                      return holdsIf(
                                          std::any_of(hints.owed.begin(), hints.owed.end(), isForIt),
                                          u"it keeps none"_s);
                                  }));
    case Verb::NoHints:
        return checkNoHints(done);
    case Verb::StoodIn:
    case Verb::NoStandIn:
    case Verb::Repaired:
        return checkTrace(statement.verb, nodes, done);
    case Verb::MoreWrites: {
        const qint64 more = m_load.acknowledged() - m_writesBefore;
        return done(holdsIf(more >= qint64(statement.number), u"only %1 have succeeded"_s.arg(more)));
    }
    case Verb::NoWriteFailed:
        return done(
            holdsIf(m_load.failed() == 0, u"%1 failed. %2"_s.arg(m_load.failed()).arg(m_load.lastError())));
    case Verb::NoWriteLost:
        return checkNoWriteLost(done);
    default:
        return done(checkAnswer(statement));
    }
}

void Stage::checkCopy(const Statement& statement, const QString& node, const Done& done)
{
    const RunKey& key = keyOf(statement);
    const auto judge = std::bind_front(judgeCopy, statement, key.kind, node);
    client(node).history(key.stored, this, judged<ClientKeyHistory>(node, done, judge));
}

Verdict Stage::checkAnswer(const Statement& statement) const
{
    if (statement.verb == Verb::AnswerRefused)
        return holdsIf(!m_answer && m_answer.error().status >= 500,
                       m_answer ? u"the request succeeded"_s : m_answer.error().message);
    if (statement.verb == Verb::AnswerTaken)
        return holdsIf(!m_answer && m_answer.error().word == ErrorWord::PreconditionFailed,
                       m_answer ? u"the request succeeded"_s : m_answer.error().message);
    if (!m_answer || !isRead(m_answerVerb))
        return {false, u"the latest request is not a read that succeeded"_s};
    if (statement.verb == Verb::NewestIs) {
        const auto newest = newestValue(m_answer);
        return holdsIf(newest == statement.values.first(),
                       u"the newest is %1"_s.arg(newest ? quotedValues({*newest}) : u"absent"_s));
    }
    return holdsIf(areSameValues(answeredItems(), statement.values),
                   u"the answer is %1"_s.arg(answerWords(m_answer, m_answerKind)));
}

// Only the coordinator's trace has all steps.
void Stage::checkTrace(Verb verb, const QStringList& nodes, const Done& done)
{
    if (!m_answer || !m_members.contains(m_answer->quorum.coordinator))
        return done({false, u"the latest request did not succeed"_s});
    const QString coordinator = m_answer->quorum.coordinator;
    const auto judge = [=](const ClientTrace& trace) { return judgeTrace(verb, nodes, trace); };
    client(coordinator).trace(m_answer->quorum.trace, this, judged<ClientTrace>(coordinator, done, judge));
}

void Stage::checkView(const QString& observer, const QStringList& members, bool areUp, const Done& done)
{
    const auto judge = [=](const QJsonObject& answer) -> Verdict {
        const auto view = membersFrom(answer);
        if (!view)
            return {false, view.error()};
        for (const QString& name : members) {
            const bool isUp =
                std::any_of(view->members.begin(), view->members.end(), [&](const MemberSnapshot& member) {
                    return member.name == name && member.reachable && member.state == MemberState::Ready;
                });
            if (isUp != areUp)
                return {false, (isUp ? u"%1 sees %2 up"_s : u"%1 does not see %2 up"_s).arg(observer, name)};
        }
        return {};
    };
    client(observer).json(route::members, this, judged<QJsonObject>(observer, done, judge));
}

// Nothing is expected of a paused peer, or of a link that is only slow, lossy or cut one way.
void Stage::checkNoticed(const QString& observer, const Done& done)
{
    QStringList up;
    QStringList down;
    for (const QString& peer : std::as_const(m_members)) {
        const LinkDamage there = m_faults.of(observer).links.value(peer);
        const LinkDamage back = m_faults.of(peer).links.value(observer);
        if (m_faults.of(peer).process == NodeDamage::Process::Killed || (there.isCut && back.isCut))
            down.append(peer);
        else if (m_faults.isIntact(observer, peer))
            up.append(peer);
    }
    inOrder({std::bind_front(&Stage::checkView, this, observer, down, false),
             std::bind_front(&Stage::checkView, this, observer, up, true)},
            done);
}

void Stage::checkAllUp(const Done& done)
{
    forEach(
        m_members,
        [this](const QString& node, const Done& checked) { checkView(node, m_members, true, checked); },
        done);
}

void Stage::checkNoHints(const Done& done)
{
    const auto keepsNone = [this](const QString& node, const Done& checked) {
        const auto judge = [node](const ClientHints& hints) {
            return holdsIf(hints.count == 0, u"%1 keeps %2"_s.arg(node).arg(hints.count));
        };
        client(node).hints(this, judged<ClientHints>(node, checked, judge));
    };
    forEach(m_members, keepsNone, done);
}

void Stage::checkNoWriteLost(const Done& done)
{
    const QList<WriteLoad::Written> written = m_load.written();
    const qint64 acknowledged = m_load.acknowledged();
    QList<Key> keys;
    for (const WriteLoad::Written& each : written)
        keys.append(each.key);
    readAll(keys, [=](const Answers& reads) {
        if (!reads)
            return done({false, reads.error().message});
        for (qsizetype i = 0; i < written.size(); ++i) {
            const Answer& read = reads->at(i);
            if (!read)
                return done({false, read.error().message});
            if (!WriteLoad::isKept(written.at(i), *read))
                return done({false, u"write %1 to %2 was acknowledged, and the key is %3"_s.arg(
                                        QString::number(written.at(i).number),
                                        QString::fromLatin1(keys.at(i).bytes()), answerWords(read))});
        }
        done({acknowledged > 0, u"%1 acknowledged writes"_s.arg(acknowledged)});
    });
}

QByteArrayList Stage::answeredItems() const
{
    QByteArrayList items =
        m_answer ? itemsIn(m_answerKind, livingValues(m_answer->siblings)) : QByteArrayList();
    std::ranges::sort(items);
    return items;
}

QString Stage::answerWords(const Answer& answer, KeyKind kind)
{
    if (!answer)
        return answer.error().status == 0 ? u"no answer"_s : u"refused: %1"_s.arg(answer.error().word.text());
    const QByteArrayList values = itemsIn(kind, livingValues(answer->siblings));
    return values.isEmpty() ? u"absent"_s : quotedValues(values);
}

// The value that last-write-wins would keep: the one with the largest timestamp.
std::optional<QByteArray> Stage::newestValue(const Answer& answer)
{
    if (!answer)
        return std::nullopt;
    const ClientSibling* newest = nullptr;
    for (const ClientSibling& sibling : answer->siblings) {
        if (!sibling.deleted && (newest == nullptr || sibling.writtenMs > newest->writtenMs))
            newest = &sibling;
    }
    return newest == nullptr ? std::nullopt : std::optional(newest->value);
}

} // namespace ringmaster::scenario
