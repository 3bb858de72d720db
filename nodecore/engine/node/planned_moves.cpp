// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/planned_moves.h"

#include <algorithm>

namespace ringmaster {

PlannedMoves::PlannedMoves(const std::vector<RingMove>& moves)
{
    for (const RingMove& move : moves) {
        PlannedFlow& flow = m_flows[{move.to, move.from}];
        flow.from = move.from;
        flow.to = move.to;
        flow.slots += move.range.slots();
        if (move.from == move.to)
            continue; // no node held it
        Source& source = m_sources[move.from];
        source.parts.push_back({move.range.first.value, move.range.last.value, &flow});
        source.begins.push_back(move.range.first.value);
        source.begins.push_back(move.range.last.value + 1);
    }
    for (auto& [node, source] : m_sources) {
        std::sort(source.begins.begin(), source.begins.end());
        source.begins.erase(std::unique(source.begins.begin(), source.begins.end()), source.begins.end());
    }
}

std::vector<NodeId> PlannedMoves::sources() const
{
    std::vector<NodeId> nodes;
    for (const auto& [node, source] : m_sources)
        nodes.push_back(node);
    return nodes;
}

std::vector<wire::CountsRequest::Range> PlannedMoves::rangesOf(NodeId source) const
{
    std::vector<wire::CountsRequest::Range> ranges;
    const auto found = m_sources.find(source);
    if (found == m_sources.end())
        return ranges;
    const std::vector<int>& begins = found->second.begins;
    for (size_t i = 0; i + 1 < begins.size(); ++i)
        ranges.push_back(
            {Slot{static_cast<quint16>(begins[i])}, Slot{static_cast<quint16>(begins[i + 1] - 1)}});
    return ranges;
}

void PlannedMoves::counted(NodeId source, const std::vector<quint64>& objects, quint32 bytesEach)
{
    const auto found = m_sources.find(source);
    if (found == m_sources.end() || objects.size() + 1 != found->second.begins.size())
        return;
    const std::vector<int>& begins = found->second.begins;
    std::vector<quint64> before{0}; // number of objects in all earlier ranges
    for (const quint64 count : objects)
        before.push_back(before.back() + count);
    const auto objectsBefore = [&](int slot) {
        return before[static_cast<size_t>(std::lower_bound(begins.begin(), begins.end(), slot) -
                                          begins.begin())];
    };
    for (const Part& part : found->second.parts) {
        const quint64 moved = objectsBefore(part.last + 1) - objectsBefore(part.first);
        part.flow->objects += moved;
        part.flow->bytes += moved * bytesEach;
    }
    m_sources.erase(found);
}

std::vector<PlannedFlow> PlannedMoves::flows() const
{
    std::vector<PlannedFlow> flows;
    for (const auto& [nodes, flow] : m_flows)
        flows.push_back(flow);
    return flows;
}

} // namespace ringmaster
