// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/reach/replica_ranges.h"

#include <algorithm>
#include <array>
#include <numeric>

namespace ringmaster {

namespace {

constexpr size_t mostWorthUniting = 8192;

// Losing this member stops at least as much as losing any real one.
constexpr Headcount ablestMember{
    .up = 1, .withValues = 1, .complete = 1, .writers = 1, .hintTakers = 1, .voters = 1, .writingVoters = 1};
// As a fallback, each reachable member is like one of these, indexed by its `hintTakers`.
constexpr std::array<Headcount, 2> fallbackKinds{Headcount{.up = 1}, Headcount{.up = 1, .hintTakers = 1}};

} // namespace

StoppedSlots StoppedSlots::between(const KeyAccess& now, const KeyAccess& then, int slots)
{
    const bool stopsStrict =
        (now.canReadStrict && !then.canReadStrict) || (now.canWriteStrict && !then.canWriteStrict);
    return {.reads = now.canRead && !then.canRead ? slots : 0,
            .writes = now.canWrite && !then.canWrite ? slots : 0,
            .strictKeys = stopsStrict ? slots : 0};
}

StoppedSlots& StoppedSlots::operator+=(const StoppedSlots& other)
{
    reads += other.reads;
    writes += other.writes;
    strictKeys += other.strictKeys;
    return *this;
}

ReplicaRanges::ReplicaRanges(const HashRing& ring, const std::vector<MemberReach>& members)
    : m_width(std::min(static_cast<size_t>(std::max(0, ring.replicas())), ring.nodes().size()))
{
    const std::vector<NodeId>& nodes = ring.nodes();
    std::vector<size_t> memberOf(nodes.size(), members.size()); // by index into the ring's nodes
    const auto placeOf = [&](NodeId node) {
        return static_cast<size_t>(std::lower_bound(nodes.begin(), nodes.end(), node) - nodes.begin());
    };
    for (size_t i = 0; i < members.size(); ++i) {
        const size_t place = placeOf(members[i].node);
        if (place == nodes.size() || nodes[place] != members[i].node)
            continue;
        memberOf[place] = i;
        m_onRing.push_back(i);
    }
    m_primaries.reserve(ring.tokens().size() * m_width);
    m_slots.reserve(ring.tokens().size());
    for (size_t i = 0; i < ring.tokens().size(); ++i) {
        for (const NodeId node : ring.preferenceList(ring.tokens()[i].slot))
            m_primaries.push_back(memberOf[placeOf(node)]);
        m_slots.push_back(ring.rangeOfToken(i).slots());
    }
}

void ReplicaRanges::unite()
{
    for (size_t i = 0; i < m_slots.size(); ++i) {
        const auto first = m_primaries.begin() + static_cast<std::ptrdiff_t>(i * m_width);
        std::sort(first, first + static_cast<std::ptrdiff_t>(m_width));
    }
    // With many nodes hardly any two ranges have the same primaries.
    if (m_slots.size() > mostWorthUniting)
        return;
    std::vector<size_t> order(m_slots.size());
    std::iota(order.begin(), order.end(), size_t{0});
    const auto isBefore = [this](size_t a, size_t b) {
        return std::ranges::lexicographical_compare(primariesOf(a), primariesOf(b));
    };
    std::sort(order.begin(), order.end(), isBefore);
    std::vector<size_t> primaries;
    std::vector<int> slots;
    for (size_t i = 0; i < order.size(); ++i) {
        if (i == 0 || isBefore(order[i - 1], order[i])) {
            std::ranges::copy(primariesOf(order[i]), std::back_inserter(primaries));
            slots.push_back(0);
        }
        slots.back() += m_slots[order[i]];
    }
    m_primaries = std::move(primaries);
    m_slots = std::move(slots);
}

ReachableMembers ReplicaRanges::reachable(const std::vector<MemberReach>& members, bool ifUnknown) const
{
    ReachableMembers reachable{.members = std::vector<Headcount>(members.size() + 1),
                               .ring = {},
                               .hasStrictKeys = !members.empty() && members.front().isVoter.has_value()};
    for (const size_t i : m_onRing) {
        if (members[i].isKnown ? members[i].isUp : ifUnknown)
            reachable.ring += reachable.members[i] = Headcount::of(members[i]);
    }
    return reachable;
}

KeyNodes ReplicaRanges::nodesOf(size_t range, const ReachableMembers& reachable) const
{
    KeyNodes nodes{.replicas = static_cast<int>(m_width), .primaries = {}, .ring = reachable.ring};
    for (size_t i = range * m_width; i < (range + 1) * m_width; ++i)
        nodes.primaries += reachable.members[m_primaries[i]];
    return nodes;
}

SlotLosses ReplicaRanges::losses(const ReachableMembers& reachable, const Quorums& quorums) const
{
    SlotLosses losses;
    for (size_t range = 0; range < m_slots.size(); ++range) {
        const KeyAccess access = nodesOf(range, reachable).access(quorums);
        const int slots = m_slots[range];
        const bool needsFallbacks = !access.primariesCanRead || !access.primariesCanWrite;
        losses.unreadable += access.canRead ? 0 : slots;
        losses.unwritable += access.canWrite ? 0 : slots;
        losses.unlistable += access.canList ? 0 : slots;
        losses.awaitingRefill += access.readAwaitsRefill ? slots : 0;
        losses.strictlyUnreadable += access.primariesCanRead ? 0 : slots;
        losses.strictlyUnwritable += access.primariesCanWrite ? 0 : slots;
        losses.stoodIn += access.canRead && access.canWrite && needsFallbacks ? slots : 0;
        if (reachable.hasStrictKeys) {
            losses.strictKeysUnreadable += access.canReadStrict ? 0 : slots;
            losses.strictKeysUnwritable += access.canWriteStrict ? 0 : slots;
        }
    }
    return losses;
}

bool ReplicaRanges::isServed(size_t range, const ReachableMembers& reachable, const Quorums& quorums) const
{
    const KeyAccess access = nodesOf(range, reachable).access(quorums);
    return access.canRead && access.canWrite && (access.canWriteStrict || !reachable.hasStrictKeys);
}

// Judging every member for every range would take too long on a large ring. So each member first counts as a
// fallback of all ranges, and each range corrects that for its own primaries.
std::vector<StoppedSlots> ReplicaRanges::stoppedWithoutEach(const ReachableMembers& reachable,
                                                            const Quorums& quorums) const
{
    std::vector<StoppedSlots> stopped(reachable.members.size());
    std::array<StoppedSlots, fallbackKinds.size()> withoutFallback;
    for (size_t range = 0; range < m_slots.size(); ++range) {
        const KeyNodes nodes = nodesOf(range, reachable);
        const KeyAccess now = nodes.access(quorums);
        const auto stoppedWith = [&](const KeyNodes& rest, int slots) {
            return StoppedSlots::between(now, rest.access(quorums), slots);
        };
        const int slots = m_slots[range];
        if (stoppedWith(nodes.withoutPrimary(ablestMember), slots).areNone())
            continue;
        for (size_t kind = 0; kind < fallbackKinds.size(); ++kind)
            withoutFallback[kind] += stoppedWith(nodes.withoutFallback(fallbackKinds[kind]), slots);
        for (const size_t primary : primariesOf(range)) {
            const Headcount& member = reachable.members[primary];
            if (member.up == 0)
                continue;
            const Headcount& asFallback = fallbackKinds[static_cast<size_t>(member.hintTakers)];
            stopped[primary] += stoppedWith(nodes.withoutPrimary(member), slots);
            stopped[primary] += stoppedWith(nodes.withoutFallback(asFallback), -slots);
        }
    }
    for (size_t i = 0; i < stopped.size(); ++i) {
        if (const Headcount& member = reachable.members[i]; member.up > 0)
            stopped[i] += withoutFallback[static_cast<size_t>(member.hintTakers)];
    }
    return stopped;
}

} // namespace ringmaster
