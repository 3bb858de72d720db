// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/reach/replica_ranges.h"

#include <algorithm>
#include <numeric>

namespace ringmaster {

namespace {

constexpr size_t mostWorthUniting = 8192;

} // namespace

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
        return std::lexicographical_compare(primariesOf(a), primariesOf(a + 1), primariesOf(b),
                                            primariesOf(b + 1));
    };
    std::sort(order.begin(), order.end(), isBefore);
    std::vector<size_t> primaries;
    std::vector<int> slots;
    for (size_t i = 0; i < order.size(); ++i) {
        if (i == 0 || isBefore(order[i - 1], order[i])) {
            primaries.insert(primaries.end(), primariesOf(order[i]), primariesOf(order[i] + 1));
            slots.push_back(0);
        }
        slots.back() += m_slots[order[i]];
    }
    m_primaries = std::move(primaries);
    m_slots = std::move(slots);
}

ReachableMembers ReplicaRanges::reachable(const std::vector<MemberReach>& members, bool ifUnknown) const
{
    const std::vector<char> nobody(members.size() + 1, 0);
    ReachableMembers reachable{.toRead = nobody, .withValues = nobody, .toWrite = nobody, .toHint = nobody};
    for (const size_t i : m_onRing) {
        const bool isUp = members[i].isKnown ? members[i].isUp : ifUnknown;
        reachable.toRead[i] = isUp ? 1 : 0;
        reachable.withValues[i] = isUp && !members[i].isEmptied ? 1 : 0;
        reachable.toWrite[i] = isUp && members[i].takesWrites ? 1 : 0;
        reachable.toHint[i] = members[i].takesHints ? reachable.toWrite[i] : char{0};
        reachable.hintTakers += reachable.toHint[i];
        reachable.readers += reachable.toRead[i];
        reachable.writers += reachable.toWrite[i];
    }
    return reachable;
}

SlotLosses ReplicaRanges::losses(const ReachableMembers& reachable, const Quorums& quorums) const
{
    SlotLosses losses;
    each([&](Primary first, Primary last, int slots) {
        int readers = 0;
        int holders = 0;
        int writers = 0;
        for (auto member = first; member != last; ++member) {
            readers += reachable.toRead[*member];
            holders += reachable.withValues[*member];
            writers += reachable.toWrite[*member];
        }
        losses.strictlyUnreadable += readers < quorums.read ? slots : 0;
        losses.strictlyUnwritable += writers < quorums.write ? slots : 0;
        const bool canRead = reachable.readers >= quorums.read && holders > 0;
        const bool canWrite = reachable.writersFor(first, last) >= quorums.write;
        losses.unreadable += canRead ? 0 : slots;
        losses.unwritable += canWrite ? 0 : slots;
        if (!canRead || !canWrite)
            return;
        losses.stoodIn += readers < quorums.read || writers < quorums.write ? slots : 0;
        losses.unprovable += readers < quorums.read ? slots : 0;
    });
    return losses;
}

bool ReplicaRanges::isServed(size_t range, const ReachableMembers& reachable, const Quorums& quorums) const
{
    return reachable.readers >= quorums.read &&
           reachable.writersFor(primariesOf(range), primariesOf(range + 1)) >= quorums.write &&
           std::any_of(primariesOf(range), primariesOf(range + 1),
                       [&](size_t member) { return reachable.withValues[member] != 0; });
}

} // namespace ringmaster
