// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/trace_sampler.h"

#include "nodecore/client/cluster_ring.h"
#include "nodecore/client/timeline/timeline.h"
#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/lab/check/continuity.h"

#include <QElapsedTimer>

namespace ringmaster::check {

using namespace Qt::StringLiterals;

namespace {

constexpr int sampledSlots = 1024;
constexpr int listedPerSample = 10; // so that a listing reaches back beyond the removal of scratch keys

std::optional<int> memberIndex(const ClusterSnapshot& cluster, const QString& name)
{
    const auto found = std::ranges::find(cluster.members, name, &MemberSnapshot::name);
    if (found == cluster.members.end())
        return std::nullopt;
    return static_cast<int>(found - cluster.members.begin());
}

bool isUsable(const ClientTrace& trace)
{
    const auto isUnusual = [](const ClientTraceStep& step) {
        const bool tookTwoTrips = step.event == TraceEvent::Answered && !step.detail.isEmpty();
        return tookTwoTrips || step.event == TraceEvent::Forwarded || isOfRound(step) ||
               step.event == TraceEvent::Missing;
    };
    // A trace that was made afterwards has no times of sending, and only slow requests get one.
    return !isUntraced(TraceId{trace.id.toULongLong(nullptr, 16)}) &&
           trace.outcome == RequestTrace::Outcome::Ok && std::ranges::none_of(trace.steps, isUnusual) &&
           unansweredNodes(trace.steps).isEmpty();
}

} // namespace

QString whyNoForecast(const ClusterSnapshot& cluster)
{
    if (!cluster.connected || replicasIn(cluster) == 0 || cluster.tokens.isEmpty())
        return u"No node has answered yet."_s;
    if (reachableUrls(cluster).size() < ringMembers(cluster).size())
        return u"A member is unreachable. The model holds only while all replicas answer."_s;
    return {};
}

staleness::Layout layoutOf(const ClusterSnapshot& cluster)
{
    staleness::Layout layout;
    for (const QString& name : ringMembers(cluster))
        layout.nodes.push_back(*memberIndex(cluster, name));
    const ClusterRing ring(cluster);
    for (int slot = 0; slot < slotCount; slot += slotCount / sampledSlots) {
        const QList<int> primaries = ring.primaries(Slot{static_cast<quint16>(slot)});
        layout.preferenceLists.emplace_back(primaries.begin(), primaries.end());
    }
    return layout;
}

void addSamples(const ClientTrace& trace, const ClusterSnapshot& cluster, staleness::Samples& samples)
{
    const std::optional<int> coordinator = memberIndex(cluster, trace.node);
    if (!coordinator || !isUsable(trace))
        return;
    const bool isRead = trace.op == RequestTrace::Kind::Get;
    QHash<QString, double> askedAt;
    for (const ClientTraceStep& step : trace.steps) {
        const std::optional<int> node = memberIndex(cluster, step.node);
        if (step.event == TraceEvent::Minted)
            samples.writes.add(*coordinator, *coordinator, step.ms);
        else if (step.event == TraceEvent::Asked)
            askedAt.insert(step.node, step.ms);
        else if (step.event == TraceEvent::Answered && node && (isRead || node != coordinator))
            (isRead ? samples.reads : samples.writes)
                .add(*coordinator, *node, step.ms - askedAt.value(step.node, 0));
    }
    ++samples.traces;
}

QList<ClientTrace> tracesToSample(QList<ClientTrace> listed, int most)
{
    listed.removeIf([](const ClientTrace& trace) {
        return trace.op == RequestTrace::Kind::Delete || trace.outcome != RequestTrace::Outcome::Ok;
    });
    return listed.mid(0, most);
}

TraceSampler::TraceSampler(ClusterSnapshot cluster, std::function<void(staleness::Samples)> done)
    : m_cluster(std::move(cluster))
    , m_members(m_cluster.members)
    , m_done(std::move(done))
{
    const QStringList names = ringMembers(m_cluster);
    m_membersLeft = names.size();
    for (const QString& name : names) {
        const int most = std::max(1, maxTraces / static_cast<int>(names.size()));
        const auto take = [this, name, most](const ClientResult<QList<ClientTrace>>& listed) {
            fetchNext(name, tracesToSample(listed.value_or(QList<ClientTrace>()), most));
        };
        m_members.of(name).traces(std::min<int>(most * listedPerSample, TraceLog::maxTraces), this, take);
    }
}

// One request at a time for each member, so that the time of the request is a client's round trip.
void TraceSampler::fetchNext(const QString& member, QList<ClientTrace> listed)
{
    if (listed.isEmpty()) {
        if (--m_membersLeft == 0)
            std::exchange(m_done, nullptr)(std::move(m_samples));
        return;
    }
    const QString id = listed.takeLast().id;
    QElapsedTimer clock;
    clock.start();
    const auto done = [this, member, listed, clock](const ClientResult<ClientTrace>& trace) {
        if (trace) {
            m_samples.clientMs.push_back(static_cast<double>(clock.nsecsElapsed()) / 1e6);
            addSamples(*trace, m_cluster, m_samples);
        }
        const bool isSilent = !trace && trace.error().status == 0;
        fetchNext(member, isSilent ? QList<ClientTrace>() : listed);
    };
    m_members.of(member).trace(id, this, done);
}

} // namespace ringmaster::check
