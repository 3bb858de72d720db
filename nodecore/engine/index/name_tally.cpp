// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/name_tally.h"

#include "nodecore/engine/ring/common_ranges.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

void NameTally::markAnswered(NodeId node, wire::NamesReply reply, Duration after)
{
    m_members[node] = {.missing = MissingReason::Refused, .reply = std::move(reply), .after = after};
}

bool NameTally::awaits(NodeId node) const
{
    const auto found = m_members.find(node);
    return found != m_members.end() && found->second.missing == MissingReason::NoAnswer;
}

std::vector<NodeId> NameTally::missing(MissingReason reason) const
{
    std::vector<NodeId> nodes;
    for (const auto& [node, member] : m_members) {
        if (member.missing == reason)
            nodes.push_back(node);
    }
    return nodes;
}

bool NameTally::counts(NodeId node, const NameQuorum& quorum, SlotRange slots) const
{
    const auto found = m_members.find(node);
    if (found == m_members.end() || !found->second.reply || found->second.reply->error)
        return false;
    const wire::NamesReply& reply = *found->second.reply;
    if (quorum.view)
        return reply.view != 0 && reply.view == *quorum.view;
    if (!reply.provenSlots)
        return true;
    const auto proven = std::ranges::lower_bound(*reply.provenSlots, slots.last, {}, &SlotRange::last);
    return proven != reply.provenSlots->end() && proven->first <= slots.first;
}

std::optional<SlotRange> NameTally::gapIn(const NameQuorum& quorum) const
{
    const auto countOf = [&](const std::vector<NodeId>& nodes, SlotRange slots) {
        return std::ranges::count_if(nodes, [&](NodeId node) { return counts(node, quorum, slots); });
    };
    const HashRing& ring = *quorum.ring;
    // The first slot or the numbers usually decide, without a walk around the ring.
    const std::vector<NodeId>& ofFirst = ring.preferenceList(Slot{0});
    if (countOf(ofFirst, {}) < quorum.needed)
        return SlotRange{};
    const auto lacking = std::ssize(ring.nodes()) - countOf(ring.nodes(), {Slot{0}, lastSlot});
    if (std::ssize(ofFirst) - lacking >= quorum.needed)
        return std::nullopt;
    for (const SlotRange slots : replicaRanges(ring)) {
        if (countOf(ring.preferenceList(slots.first), slots) < quorum.needed)
            return slots;
    }
    return std::nullopt;
}

NameTally::Member NameTally::memberOf(NodeId node) const
{
    const auto found = m_members.find(node);
    return found != m_members.end() ? found->second : Member{.missing = MissingReason::NotAsked};
}

QuorumReport NameTally::reportOf(const NameQuorum& quorum, SlotRange slots) const
{
    const QString unproven = quorum.view ? u"it does not vote on strict keys in this ring yet"_s
                                         : u"it is being refilled, or sees another ring"_s;
    QuorumReport report;
    report.needed = quorum.needed;
    for (const NodeId node : quorum.ring->preferenceList(slots.first)) {
        ++report.n;
        const Member member = memberOf(node);
        const QString detail = !member.reply         ? QString()
                               : member.reply->error ? member.reply->error->message
                                                     : unproven;
        if (counts(node, quorum, slots))
            report.answered.push_back({.node = node, .after = member.after});
        else
            report.missing.push_back({.node = node, .reason = member.missing, .detail = detail});
    }
    return report;
}

} // namespace ringmaster
