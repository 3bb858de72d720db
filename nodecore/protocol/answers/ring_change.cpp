// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/answers/ring_change.h"

#include <algorithm>
#include <numeric>

namespace ringmaster {

const ClientPlan::Node* ClientPlan::node(const QString& name) const
{
    const auto found =
        std::find_if(nodes.begin(), nodes.end(), [&](const Node& node) { return node.name == name; });
    return found == nodes.end() ? nullptr : &*found;
}

int ClientPlan::movedSlots() const
{
    return std::accumulate(flows.begin(), flows.end(), 0,
                           [](int sum, const Flow& flow) { return sum + flow.slotCount; });
}

qint64 ClientPlan::objects() const
{
    return std::accumulate(flows.begin(), flows.end(), qint64{0},
                           [](qint64 sum, const Flow& flow) { return sum + flow.objects; });
}

qint64 ClientPlan::bytes() const
{
    return std::accumulate(flows.begin(), flows.end(), qint64{0},
                           [](qint64 sum, const Flow& flow) { return sum + flow.bytes; });
}

const ClientProgress::Changing* ClientProgress::of(const QString& name) const
{
    const auto found = std::find_if(members.begin(), members.end(),
                                    [&](const Changing& member) { return member.node == name; });
    return found == members.end() ? nullptr : &*found;
}

} // namespace ringmaster
