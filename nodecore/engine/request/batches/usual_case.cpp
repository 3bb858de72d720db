// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/usual_case.h"

#include <algorithm>

namespace ringmaster {

std::optional<UsualCase> usualCaseOf(const OperationPorts& ports, const Key& key,
                                     const RequestOptions& options, int Replication::*byDefault)
{
    const RingView& rings = ports.peers.rings();
    if (rings.isChanging())
        return std::nullopt;
    const NodeId self = ports.peers.self();
    const std::vector<NodeId>& primaries = rings.current().preferenceList(ports.replica.slot(key));
    UsualCase usual{{rings.digest()}, answersNeeded(rings, options, byDefault).most()};
    for (const NodeId node : primaries) {
        if (node == self)
            continue;
        if (!ports.peers.isReachable(node))
            usual.route.away.push_back(node);
        else if (usual.needed == 1 || ports.transport.isLinked(node))
            usual.route.peers.append(node);
        else
            return std::nullopt;
    }
    const bool isPrimary = usual.route.n() == std::ssize(primaries);
    if (!isPrimary || usual.needed > usual.route.reachable() ||
        options.primaryQuorum.value_or(0) > usual.needed)
        return std::nullopt;
    std::sort(usual.route.peers.begin(), usual.route.peers.end());
    std::sort(usual.route.away.begin(), usual.route.away.end());
    usual.hasFallbacks =
        !usual.route.away.empty() && options.sloppy && rings.current().nodes().size() > primaries.size();
    return usual;
}

QuorumReport reportOfOwnAnswer(const UsualCase& usual, NodeId self, Duration after)
{
    QuorumReport report;
    report.n = usual.route.n();
    report.needed = usual.needed;
    report.coordinator = self;
    report.answered.reserve(static_cast<size_t>(usual.needed));
    report.answered.push_back({self, ReplicaRole::Primary, after});
    for (const NodeId node : usual.route.away)
        report.missing.push_back({node, ReplicaRole::Primary, MissingReason::Unreachable, {}});
    return report;
}

} // namespace ringmaster
