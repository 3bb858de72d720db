// SPDX-License-Identifier: GPL-3.0-or-later
// Writes with all terms of a PutRequest, and the nodes of a key, for tests with a VirtualCluster.
#pragma once

#include "tests/support/virtual_cluster.h"

namespace ringmaster {

// Sends the write through node i and runs the cluster until the answer arrives.
inline RequestResult<PutResponse> putThrough(VirtualCluster& cluster, int i, PutRequest request)
{
    std::optional<RequestResult<PutResponse>> result;
    cluster.node(i).requests().put(std::move(request),
                                   [&](RequestResult<PutResponse> answer) { result = std::move(answer); });
    cluster.touched(i);
    if (!cluster.runUntil([&] { return result.has_value(); }))
        qFatal("the write was not answered");
    return *result;
}

// Returns the indices of the key's primaries, then those of its fallbacks. All nodes must be up.
inline std::vector<int> walkOf(VirtualCluster& cluster, const QByteArray& key)
{
    std::vector<int> walk;
    for (const NodeId id : cluster.node(0).status().ring().walk(slotOf(Partitioner::Md5, keyOf(key)))) {
        int i = 0;
        while (cluster.node(i).id() != id)
            ++i;
        walk.push_back(i);
    }
    return walk;
}

// Runs the cluster until node `from` reaches exactly `count` members, including itself.
[[nodiscard]] inline bool runUntilReaches(VirtualCluster& cluster, int from, int count)
{
    return cluster.runUntil([&] {
        return std::ranges::count_if(cluster.node(from).status().reach(), &MemberReach::isUp) == count;
    });
}

} // namespace ringmaster
