// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/rules/removal_limit.h"

#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/wire/message.h"

#include <algorithm>
#include <tuple>

namespace ringmaster {

namespace {

// The layout of Member::supporters. Bits 0 to 12 are the count.
constexpr quint32 fewerReplicasBit = 1U << 13;
constexpr quint32 lostQuorumsBit = 1U << 14;
constexpr int slotsLostShift = 15;
constexpr quint32 mostSlotsLost = 0xffff; // the member that remains holds at least one slot
constexpr quint32 hasLimitBit = 1U << 31;
static_assert(wire::maxMembers < fewerReplicasBit && slotCount - 1 <= mostSlotsLost);

bool losesQuorums(const ChangeRisk& risk)
{
    return risk.slotsWithoutQuorumAfter > 0 || risk.slotsLosingMajority > 0;
}

ChangeRisk riskOfRemoving(const std::set<NodeId>& removed, const MemberTable& members)
{
    const Replication& rules = members.settings().now;
    std::vector<RingMember> ring = members.ringMembers();
    const HashRing before(ring, rules.replicas);
    std::erase_if(ring, [&removed](const RingMember& member) { return removed.contains(member.node); });
    // Lasting consequences do not depend on who is reachable.
    return riskOf(before, HashRing(ring, rules.replicas), members, removed, {rules, rules},
                  [](NodeId) { return true; });
}

} // namespace

RemovalLimit RemovalLimit::accepting(const ChangeRisk& risk)
{
    return {.slotsLost = risk.slotsLost,
            .allowsLostQuorums = losesQuorums(risk),
            .allowsFewerReplicas = risk.slotsBelowReplicasAfter > 0};
}

std::optional<RemovalLimit> RemovalLimit::of(const Member& removal)
{
    const quint32 bits = removal.supporters;
    if ((bits & hasLimitBit) == 0)
        return std::nullopt;
    return RemovalLimit{.slotsLost = static_cast<int>((bits >> slotsLostShift) & mostSlotsLost),
                        .allowsLostQuorums = (bits & lostQuorumsBit) != 0,
                        .allowsFewerReplicas = (bits & fewerReplicasBit) != 0};
}

void RemovalLimit::storeIn(Member& removal) const
{
    removal.supporters &= fewerReplicasBit - 1;
    removal.supporters |= hasLimitBit | (allowsLostQuorums ? lostQuorumsBit : 0) |
                          (allowsFewerReplicas ? fewerReplicasBit : 0) |
                          (std::min(static_cast<quint32>(slotsLost), mostSlotsLost) << slotsLostShift);
}

bool RemovalLimit::allows(const ChangeRisk& risk) const
{
    return risk.slotsLost <= slotsLost && (allowsLostQuorums || !losesQuorums(risk)) &&
           (allowsFewerReplicas || risk.slotsBelowReplicasAfter == 0);
}

std::optional<ExcessRemoval> findExcessRemoval(const MemberTable& members)
{
    std::set<NodeId> removed;
    std::vector<RemovalLimit> limits;
    for (const auto& [id, member] : members.members()) {
        if (!isBeingRemoved(member))
            continue;
        const std::optional<RemovalLimit> limit = RemovalLimit::of(member);
        if (!limit)
            return std::nullopt;
        removed.insert(id);
        limits.push_back(*limit);
    }
    if (removed.empty())
        return std::nullopt;
    const ChangeRisk together = riskOfRemoving(removed, members);
    if (std::ranges::any_of(limits,
                            [&together](const RemovalLimit& limit) { return limit.allows(together); }))
        return std::nullopt;
    // Removals whose operators accepted nothing go first, and of these the one that helps most.
    const auto rankOf = [&](NodeId member) {
        std::set<NodeId> others = removed;
        others.erase(member);
        const ChangeRisk rest = riskOfRemoving(others, members);
        const bool isUseless = rest.consequence == together.consequence;
        const bool hasAccepted = RemovalLimit::of(*members.find(member)) != RemovalLimit();
        return std::tuple(isUseless, hasAccepted, rest.slotsLost, rest.slotsWithoutQuorumAfter);
    };
    return ExcessRemoval{std::ranges::min(removed, {}, rankOf), together.consequence};
}

} // namespace ringmaster
