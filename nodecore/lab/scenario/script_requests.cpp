// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/script_requests.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

RequestSight::Outcome requestOutcome(const ClientResult<ClientValue>& answer)
{
    using Outcome = RequestSight::Outcome;
    if (answer)
        return Outcome::Succeeded;
    if (answer.error().word == ErrorWord::PreconditionFailed)
        return Outcome::Taken;
    if (answer.error().mayExist)
        return Outcome::Unknown;
    return answer.error().word == ErrorWord::QuorumNotMet ? Outcome::NoQuorum : Outcome::Refused;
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

// The value that last-write-wins would keep: the one with the largest timestamp.
std::optional<QByteArray> newestValue(const Answer& answer)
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

} // namespace

QByteArrayList itemsIn(KeyKind kind, const QByteArrayList& values)
{
    QByteArrayList items;
    for (const QByteArray& value : values)
        items += itemsOf(kind, value);
    return items;
}

QString answerWords(const Answer& answer, KeyKind kind)
{
    if (!answer)
        return answer.error().status == 0 ? u"no answer"_s : u"refused: %1"_s.arg(answer.error().word.text());
    const QByteArrayList values = itemsIn(kind, livingValues(answer->siblings));
    return values.isEmpty() ? u"absent"_s : quotedValues(values);
}

// On a busy machine a node may take a peer for dead for a moment. So a request is repeated, unless the script
// expects its failure or the failed write may exist.
void ScriptRequests::request(Statement statement, const Done& done)
{
    if (m_retrier.isInterrupted())
        return done({false});
    m_via = statement.request.via.isEmpty() ? m_cluster.runningNodes().value(0)
                                            : m_cluster.cast().filled(statement.request.via);
    if (m_via.isEmpty() || !m_cluster.faults().isRunning(m_via))
        return done({false, u"the node for this request does not run"_s});
    if (statement.verb == Verb::PutNewest && !newestValue(m_answer))
        return done({false, u"the last answer has no value"_s});
    if (statement.verb == Verb::PutNewest)
        statement.values = {*newestValue(m_answer)};
    const RunKey key = m_cluster.keyOf(statement);
    const bool mayFail = statement.request.mayFail || statement.request.isUnchecked;
    const Task attempt = [=, this](const Done& attempted) {
        m_scriptClients.send(m_cluster.client(m_via), statement, key, [=, this](const Answer& answer) {
            m_answer = answer;
            m_answerVerb = statement.verb;
            m_answerKind = key.kind;
            rememberRequest(statement);
            if (m_request.outcome == RequestSight::Outcome::Taken)
                return findTraceOfRefusal(key.stored, [attempted] { attempted({}); });
            attempted({answer || mayFail || answer.error().mayExist || answer.error().status / 100 == 4});
        });
    };
    m_retrier.retry(attempt, Retrier::longestWait, [=, this](const Verdict&) {
        QString remark = answerWords(m_answer, key.kind);
        if (m_answer && !isRead(statement.verb))
            remark = statement.verb == Verb::Lock
                         ? u"granted, with the token %1"_s.arg(m_answer->version.value_or(0))
                         : u"acknowledged"_s;
        done(m_answer || mayFail ? Verdict{true, remark} : unanswered(m_via, m_answer.error()));
    });
}

Verdict ScriptRequests::checkAnswer(const Statement& statement) const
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
    return holdsIf(std::ranges::is_permutation(answeredItems(), statement.values),
                   u"the answer is %1"_s.arg(answerWords(m_answer, m_answerKind)));
}

// Only the coordinator's trace has all steps.
void ScriptRequests::checkTrace(Verb verb, const QStringList& nodes, const Done& done)
{
    if (!m_answer || !m_cluster.members().contains(m_answer->quorum.coordinator))
        return done({false, u"the latest request did not succeed"_s});
    const QString coordinator = m_answer->quorum.coordinator;
    const auto judge = [=](const ClientTrace& trace) { return judgeTrace(verb, nodes, trace); };
    m_cluster.client(coordinator)
        .trace(m_answer->quorum.trace, this, judged<ClientTrace>(coordinator, done, judge));
}

QByteArrayList ScriptRequests::answeredItems() const
{
    QByteArrayList items =
        m_answer ? itemsIn(m_answerKind, livingValues(m_answer->siblings)) : QByteArrayList();
    std::ranges::sort(items);
    return items;
}

void ScriptRequests::rememberRequest(const Statement& statement)
{
    const ClientQuorum quorum =
        m_answer ? m_answer->quorum : m_answer.error().quorum.value_or(ClientQuorum());
    m_request = {.via = m_via,
                 .outcome = requestOutcome(m_answer),
                 .token = m_answer ? static_cast<quint64>(m_answer->version.value_or(0)) : 0};
    m_request.values = isRead(statement.verb) ? answeredItems() : statement.values;
    for (const ClientSibling& sibling : m_answer.value_or(ClientValue()).siblings)
        m_request.dots.append(sibling.dot);
    if (!quorum.trace.isEmpty())
        rememberTrace(quorum.trace, quorum.coordinator);
}

// The answer "precondition failed" does not name its trace.
void ScriptRequests::findTraceOfRefusal(const Key& key, const std::function<void()>& done)
{
    constexpr int latest = 50;
    m_cluster.client(m_via).traces(latest, this, [=, this](const ClientResult<QList<ClientTrace>>& answer) {
        const QList<ClientTrace> traces = answer.value_or(QList<ClientTrace>());
        if (const auto trace = std::ranges::find(traces, key.bytes(), &ClientTrace::key);
            trace != traces.end())
            rememberTrace(trace->id, m_via);
        done();
    });
}

void ScriptRequests::rememberTrace(const QString& id, const QString& coordinator)
{
    m_request.trace = id;
    m_traced.append({id, {m_via, coordinator}});
    if (m_traced.size() > Sight::mostRequests)
        m_traced.removeFirst();
}

// A trace is read again while more steps may follow.
void ScriptRequests::lookAtTraces(const QString& node, const Done& done)
{
    QStringList ids;
    for (const Traced& request : std::as_const(m_traced)) {
        if (!request.nodes.contains(node) || !m_cluster.faults().isRunning(node))
            continue;
        const Timeline known =
            request.copies.contains(node) ? timelineOf(request.copies.values()) : Timeline();
        if (known.request.id.isEmpty() || !isComplete(known) || !openHints(known.request.steps).isEmpty())
            ids.append(request.id);
    }
    const auto read = [=, this](const QString& id, const Done& hasRead) {
        m_cluster.client(node).trace(id, this, [=, this](const ClientResult<ClientTrace>& trace) {
            if (const auto request = std::ranges::find(m_traced, id, &Traced::id);
                trace && request != m_traced.end())
                request->copies.insert(node, *trace);
            hasRead({});
        });
    };
    forEach(ids, read, done);
}

QList<Timeline> ScriptRequests::timelines() const
{
    QList<Timeline> timelines;
    for (const Traced& request : m_traced) {
        if (!request.copies.isEmpty())
            timelines.append(timelineOf(request.copies.values()));
    }
    return timelines;
}

} // namespace ringmaster::scenario
