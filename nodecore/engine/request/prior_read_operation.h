// SPDX-License-Identifier: GPL-3.0-or-later
// The read before a write whose coordinator may be behind (catch_up.h). It asks every reachable node that may
// hold the key: the replicas, and the fallbacks that follow them on the ring.
//
// Unlike a client's read it has no quorum, and uses every answer. After the hedge delay it waits only for
// answers that it cannot do without. If fewer than N - W + 1 complete primaries answer, the write is
// concurrent with what unreachable nodes hold, and usually goes on.
#pragma once

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/request/own_copy.h"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster {

struct PriorRead {
    GetResponse found;
    bool hasReadQuorum = false; // lacks no writes, and R complete primaries have answered
};

class PriorReadOperation {
public:
    struct Request {
        Key key;
        RequestOptions ofWrite;
        bool isRequired = false; // see CatchUp
        bool awaitsAll = false;  // no hedge: a slow node that is reachable is awaited until the deadline
        // Gets an error if the write must not go on. After DeadlinePassed another attempt may help.
        std::function<void(RequestResult<PriorRead>)> done;
    };
    PriorReadOperation(wire::RequestId id, const OperationPorts& ports, Request request, OperationTime time);

    void start();
    // These events and questions are those of a ReadOperation.
    [[nodiscard]] bool replied(NodeId from, const wire::ReadReply& reply);
    void linkLost(NodeId node);
    void hedge();
    void deadlineReached();
    void giveUp(const Error& why);

    bool isAnswered() const { return m_request.done == nullptr; }
    bool isOutdated() const { return !isAnswered() && m_ports.peers.rings().digest() != m_ringDigest; }
    Request abandon() { return std::move(m_request); }
    bool finished() const { return isAnswered() && m_tally.waitingCount() == 0; }
    OperationTime time() const { return m_time; }
    const Key& key() const { return m_request.key; }

private:
    void addNearestFallbacks();
    void ask(NodeId node);
    void addReply(NodeId from, const Result<QByteArray>& held);
    void conclude();
    bool needsMoreAnswers(const SiblingSet& shown) const;
    bool isComplete() const { return m_tally.verdict() == QuorumTally::Verdict::Met; }
    int writeQuorum() const;
    std::optional<RequestFailure> whyNotToWriteUninformed();
    bool needsSilentNodes(const QuorumReport& report) const;
    bool isReplica(NodeId node) const;
    int n() const { return static_cast<int>(m_ports.peers.ring().preferenceList(m_slot).size()); }

    wire::RequestId m_id;
    const OperationPorts& m_ports;
    Request m_request;
    OperationTime m_time;
    Slot m_slot;
    quint64 m_ringDigest;
    std::vector<NodeId> m_replicas;
    std::vector<NodeId> m_fallbacks; // in the order of the walk
    QuorumTally m_tally;             // only complete primaries count
    OwnCopy m_own;
    SiblingSet m_merged;
    std::optional<WallTime> m_earliestClock; // in the replies of other nodes
    bool m_hasHeardPrimary = false;          // one that is complete, or has a value
    bool m_isPrimaryBusy = false;            // a complete one could answer in a moment
    bool m_isPrimaryUnreadable = false;      // its copy is damaged or too large
    bool m_isHedged = false;
};

} // namespace ringmaster
