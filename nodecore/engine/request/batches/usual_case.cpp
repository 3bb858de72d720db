// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/batches/usual_case.h"

#include "nodecore/engine/wire/hello.h"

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
    UsualCase usual{{rings.digest(), {}}, answersNeeded(rings, options, byDefault).most()};
    for (const NodeId node : primaries) {
        if (node == self)
            continue;
        if (!ports.peers.isReachable(node) ||
            (usual.needed > 1 &&
             (ports.transport.termsWith(node).capabilities & ProtocolOffer::understandsBatches) == 0))
            return std::nullopt;
        usual.route.peers.append(node);
    }
    const bool isPrimary = usual.route.n() == std::ssize(primaries);
    if (!isPrimary || usual.needed > usual.route.n() || options.primaryQuorum.value_or(0) > usual.needed)
        return std::nullopt;
    std::sort(usual.route.peers.begin(), usual.route.peers.end());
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
    return report;
}

} // namespace ringmaster
