// SPDX-License-Identifier: GPL-3.0-or-later
// What happens to a request before it begins: its quorums are validated, its deadline is set, and a large
// write waits for memory.
#pragma once

#include "nodecore/engine/request/large_requests.h"
#include "nodecore/engine/request/operation.h"

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster {

// A write on its way to the operation that mints it. Its owner must call `done` once, or pass the write on.
struct PendingWrite {
    PutRequest request;
    OperationTime time;
    PutCallback done;
    LargeRequests::Permit permit = {};
    bool hasAwaitedDecision = false; // see Coordinator::Decisions

    void fail(RequestFailure failure) const { done(std::unexpected(std::move(failure))); }
    qsizetype bodyBytes() const { return request.content ? request.content->size() : 0; }
    bool hasSmallBody() const { return bodyBytes() < LargeRequests::Limits().smallBelow; }
};
using WriteStep = std::function<void(PendingWrite&&)>;

// quorumName: "r" or "w", for the message.
[[nodiscard]] std::optional<RequestFailure>
validateQuorums(const PeerDirectory& peers, const RequestOptions& options, const char* quorumName);
OperationTime timeLimitsOf(const RequestOptions& options, MonoTime now);

// Calls next when the write's memory is available, or fails the write. That may take a while, so next has to
// check everything that can have changed since: ring, membership, quorum.
void admitWrite(LargeRequests& largeWrites, MonoTime now, PendingWrite&& write, const WriteStep& next);
Error tooManyLargeRequests(const QString& whatWasDone);

inline const std::vector<NodeId>& primariesOf(const OperationPorts& ports, const Key& key)
{
    return ports.peers.ring().preferenceList(ports.replica.slot(key));
}

} // namespace ringmaster
