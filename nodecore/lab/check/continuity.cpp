// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/continuity.h"

#include <algorithm>

namespace ringmaster::check {

namespace {

bool isChangingRing(const MemberSnapshot& member)
{
    return member.state == MemberState::Pending || member.state == MemberState::Leaving || member.mayGiveBack;
}

bool hasLostStore(const MemberSnapshot& before, const ClusterSnapshot& cluster)
{
    if (before.tokens == 0)
        return false;
    const auto now = std::ranges::find(cluster.members, before.name, &MemberSnapshot::name);
    return now == cluster.members.end() || now->actor != before.actor || now->state == MemberState::Removed ||
           now->isBeingFilled || before.isBeingFilled;
}

} // namespace

QList<QUrl> reachableUrls(const ClusterSnapshot& cluster)
{
    QList<QUrl> urls;
    for (const MemberSnapshot& member : cluster.members) {
        if (member.reachable && member.tokens > 0 && !hasLeftRing(member))
            urls.append(member.url());
    }
    return urls;
}

QStringList ringMembers(const ClusterSnapshot& cluster)
{
    QStringList names;
    for (const MemberSnapshot& member : cluster.members) {
        if (member.tokens > 0 && !hasLeftRing(member))
            names.append(member.name);
    }
    return names;
}

int replicasIn(const ClusterSnapshot& cluster)
{
    return std::min(cluster.replicas, static_cast<int>(ringMembers(cluster).size()));
}

Continuity continuityBetween(const ClusterSnapshot& before, const ClusterSnapshot& now)
{
    const auto isLost = [&now](const MemberSnapshot& member) {
        return !hasLeftRing(member) && hasLostStore(member, now);
    };
    if (replicasIn(before) != replicasIn(now) || std::ranges::any_of(before.members, isLost))
        return Continuity::StoreLost;
    if (before.ringDigest != now.ringDigest || std::ranges::any_of(now.members, isChangingRing))
        return Continuity::RingChanged;
    return Continuity::Steady;
}

} // namespace ringmaster::check
