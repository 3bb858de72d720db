// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/availability.h"

#include "nodecore/client/sides.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// A snapshot has only the current ring, but during a change a request needs its quorum on the next one too.
Availability withChangeOfRing(Availability availability, const ClusterSnapshot& snapshot)
{
    const auto changesRing = [](const MemberSnapshot& member) {
        return member.state == MemberState::Pending || member.state == MemberState::Leaving;
    };
    const int away = availability.membersTotal - availability.membersUp;
    const int spare = snapshot.replicas - std::max(snapshot.readQuorum, snapshot.writeQuorum);
    if (availability.isWhole() && away > spare && std::ranges::any_of(snapshot.members, changesRing)) {
        availability.level = Availability::Level::Fragile;
        availability.sentence +=
            u" But the ring is changing, and requests that lack their quorum on the next ring fail."_s;
    }
    return availability;
}

Availability withJoinsAndLeaves(Availability availability, const ClusterSnapshot& snapshot)
{
    for (const MemberSnapshot& member : snapshot.members) {
        if (member.state == MemberState::Pending)
            availability.sentence += u" %1 is joining the ring."_s.arg(member.name);
        else if (member.state == MemberState::Leaving)
            availability.sentence += u" %1 is leaving the ring."_s.arg(member.name);
    }
    return availability;
}

} // namespace

std::vector<MemberReach> reachOf(const ClusterSnapshot& snapshot)
{
    std::vector<MemberReach> reach;
    reach.reserve(static_cast<size_t>(snapshot.members.size()));
    for (const MemberSnapshot& member : snapshot.members) {
        reach.push_back({.node = NodeId{reach.size()}, // as in ClusterRing
                         .name = member.name,
                         .belongs = !hasLeftRing(member),
                         .isKnown = !member.isAwaited,
                         .isUp = member.reachable,
                         .takesWrites = member.takesWrites,
                         .zone = member.zone,
                         .takesHints = member.takesHints,
                         .isEmptied = member.isEmptied,
                         .isRefilling = member.isBeingFilled});
        if (!snapshot.strict.isEmpty())
            reach.back().isVoter = member.isVoter;
    }
    return reach;
}

Availability availabilityOf(const ClusterSnapshot& snapshot, const ClusterRing& ring)
{
    if (snapshot.connected && !cutLinksOf(snapshot).isEmpty())
        return availabilityWithCuts(snapshot, ring);
    const std::vector<MemberReach> reach = reachOf(snapshot);
    if (snapshot.connected) {
        const Availability now =
            availabilityOf(ring.hashRing(), reach, snapshot.readQuorum, snapshot.writeQuorum);
        return withJoinsAndLeaves(withChangeOfRing(now, snapshot), snapshot);
    }
    Availability availability;
    availability.headline = u"No node answers"_s;
    availability.sentence =
        snapshot.problem.isEmpty() ? u"No node of the cluster has answered yet."_s : snapshot.problem;
    for (const MemberReach& member : reach)
        availability.membersTotal += member.belongs ? 1 : 0;
    return availability;
}

LossForecast forecastWithout(const QList<int>& lost, const ClusterSnapshot& snapshot, const ClusterRing& ring)
{
    std::vector<NodeId> nodes;
    for (const int member : lost)
        nodes.push_back(NodeId{static_cast<quint64>(member)});
    const Replication replication{snapshot.replicas, snapshot.readQuorum, snapshot.writeQuorum};
    return WhatIf(ring.hashRing(), reachOf(seenFrom(snapshot.answeredBy, snapshot)), replication)
        .without(nodes);
}

} // namespace ringmaster
