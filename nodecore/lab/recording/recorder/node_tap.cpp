// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/recorder/node_tap.h"

#include "nodecore/client/client_json.h"
#include "nodecore/client/faults/fault_text.h"
#include "nodecore/client/faults/injection.h"
#include "nodecore/client/timeline/timeline.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"

namespace ringmaster {

using namespace Qt::StringLiterals;
using recording::Process;
using recording::Time;

namespace {

constexpr Time latestNodeTime = std::chrono::years(1000);
constexpr Time silentAfter = std::chrono::seconds(1);
constexpr Time waitForSteps = std::chrono::seconds(10); // an older trace is not asked for again

// Returns nothing unless the field is a plausible reading of a clock.
std::optional<Time> nodeTimeIn(const QJsonObject& object, QLatin1StringView name)
{
    const Time time(object.value(name).toInteger(-1));
    return time >= Time(0) && time < latestNodeTime ? std::optional(time) : std::nullopt;
}

// The steps after the answer of a forwarded request are in its coordinator's trace.
bool mayGrow(const ClientTrace& trace)
{
    const Timeline timeline = timelineOf({trace});
    return timeline.coordinator == trace.node ? !isComplete(timeline)
                                              : trace.outcome == RequestTrace::Outcome::UnderWay;
}

} // namespace

NodeTap::NodeTap(QString node, int faultId, const QElapsedTimer& clock)
    : m_node(std::move(node))
    , m_faultId(faultId)
    , m_clock(clock)
    , m_client(QList<QUrl>())
{
    connect(&m_timer, &QTimer::timeout, this, &NodeTap::poll);
    connect(&m_stream, &EventStream::eventReceived, this, &NodeTap::takeEvent);
    connect(&m_stream, &EventStream::lost, this, &NodeTap::poll); // to date a death exactly
}

void NodeTap::setMember(const MemberSnapshot& member, const QUrl& url)
{
    m_memberState = member.state.text();
    if (m_state)
        setState({m_state->process, m_memberState}, now());
    if (std::exchange(m_url, url) != url)
        m_client.setNodes({url});
    if (!m_timer.isActive()) {
        m_timer.start(pollEvery);
        poll();
    }
}

void NodeTap::poll()
{
    if (std::exchange(m_isPolling, true))
        return;
    // The first question only reads the clock: no trace is that late.
    const QString path = route::traces + u"?limit=%1&%2=%3"_s.arg(TraceLog::maxTraces)
                                             .arg(parameter::sinceUs)
                                             .arg(m_since.value_or(latestNodeTime).count());
    m_client.json(path, this, [this, asked = now()](const ClientResult<QJsonObject>& answer) {
        m_isPolling = false;
        m_lastPolled = asked;
        takeAnswer(answer, asked);
        Q_EMIT polled();
    });
}

QList<TappedTrace> NodeTap::traces() const
{
    QList<TappedTrace> all;
    for (const Kept& kept : m_traces) {
        const ClockOffset& offset = m_offsets.at(kept.offset);
        all.append(
            {kept.trace, std::clamp(offset.toRecorder(kept.began), Time(0), now()), offset.uncertainty()});
    }
    return all;
}

Time NodeTap::now() const
{
    return std::chrono::duration_cast<Time>(Duration(m_clock.nsecsElapsed()));
}

void NodeTap::takeAnswer(const ClientResult<QJsonObject>& answer, Time asked)
{
    const bool hasAnswered = answer || answer.error().status != 0;
    const bool isLate = now() - asked > silentAfter;
    if (!hasAnswered || isLate)
        setState({Process::Silent, m_memberState}, asked);
    if (!hasAnswered)
        return;
    const QString problem = answer ? takeTraces(*answer, asked) : answer.error().message;
    setState({Process::Up, m_memberState}, isLate ? now() : asked);
    if (std::exchange(m_problem, problem) != problem && !problem.isEmpty())
        note(u"its requests are not recorded: "_s + problem);
    m_stream.follow(m_url);
    if (m_mayHaveFaults)
        m_client.json(route::faults, this, std::bind_front(&NodeTap::takeFaults, this));
}

QString NodeTap::takeTraces(const QJsonObject& answer, Time asked)
{
    const Time answered = now();
    const Parsed<QList<ClientTrace>> traces = tracesFrom(answer);
    const std::optional<Time> nodeTime = nodeTimeIn(answer, field::nowUs);
    if (!traces || !nodeTime)
        return traces ? u"its answer lacks the time"_s : traces.error();
    const ClockReading reading{asked, answered, *nodeTime};
    if (m_offsets.empty() || !m_offsets.back().narrow(reading))
        m_offsets.emplace_back(reading);
    const QJsonArray objects = answer.value(field::traces).toArray();
    Time oldest = *nodeTime;
    m_since = nodeTime;
    for (qsizetype i = 0; i < traces->size(); ++i) {
        const ClientTrace& trace = traces->at(i);
        const Time began = nodeTimeIn(objects.at(i).toObject(), field::beganUs).value_or(*nodeTime);
        if (!m_traces.contains(trace.id))
            m_traces.insert(trace.id, {{}, began, m_offsets.size() - 1});
        m_steps += trace.steps.size() - std::exchange(m_traces[trace.id].trace, trace).steps.size();
        oldest = std::min(oldest, began);
        if (*nodeTime - began < waitForSteps && mayGrow(trace))
            m_since = std::min(*m_since, began);
    }
    if (std::cmp_equal(traces->size(), TraceLog::maxTraces) && m_lastAnswer && oldest > *m_lastAnswer)
        m_hasMissedRequests = true;
    m_lastAnswer = nodeTime;
    return {};
}

void NodeTap::takeFaults(const ClientResult<QJsonObject>& answer)
{
    if (!answer) {
        m_mayHaveFaults = !isRefused(injectionIn(answer));
        return;
    }
    const QString faults = faultsText(*answer);
    if (faults == m_faults)
        return;
    if (!m_faults.isEmpty())
        m_events.push_back(
            {.at = now(), .detail = recording::Healed{m_faultId}, .node = m_node, .text = m_faults});
    if (!faults.isEmpty())
        m_events.push_back(
            {.at = now(), .detail = recording::Fault{m_faultId}, .node = m_node, .text = faults});
    m_faults = faults;
}

void NodeTap::takeEvent(const QJsonObject& event)
{
    const std::optional<EventType> type = valueOf<EventType>(event.value(field::type).toString());
    if (type == EventType::Members) {
        if (const Parsed<ClusterSnapshot> view = membersFrom(event))
            takeView(*view);
    } else if (type == EventType::Hints) {
        note(u"has delivered hints to %2: %1"_s.arg(event.value(field::returned).toInteger())
                 .arg(event.value(field::owner).toString()));
    } else if (type == EventType::Removal) {
        note(u"begins to remove "_s + event.value(field::member).toString());
    } else if (type == EventType::Lagged) {
        note(u"%1 of its events were not recorded"_s.arg(event.value(field::dropped).toInteger()));
    }
}

void NodeTap::takeView(const ClusterSnapshot& view)
{
    for (const MemberSnapshot& member : view.members) {
        if (member.isAwaited || hasLeftRing(member))
            continue;
        if (member.reachable && m_unreachable.remove(member.name)) {
            note(u"reaches %1 again"_s.arg(member.name));
        } else if (!member.reachable && !m_unreachable.contains(member.name)) {
            m_unreachable.insert(member.name);
            note(u"cannot reach "_s + member.name);
        }
    }
}

void NodeTap::setState(const recording::NodeChange& state, Time at)
{
    if (std::exchange(m_state, state) == state)
        return;
    // A slow answer is dated back to its question, but not behind a change that was recorded meanwhile.
    m_stateSince = std::max(m_stateSince, at);
    m_events.push_back({.at = m_stateSince, .detail = state, .node = m_node});
}

void NodeTap::note(const QString& text)
{
    m_events.push_back({.at = now(), .node = m_node, .text = text});
}

} // namespace ringmaster
