// SPDX-License-Identifier: GPL-3.0-or-later
// One coordinated read. Asks as many replicas as the quorum needs, this node first, and more if some are slow
// or lost. Answers with the merge of the first R replies. After the last reply it sends the merged set to
// every primary whose copy was stale (read repair). For an unreachable primary it asks a fallback, which may
// keep a hint.
//
// An empty fallback does not prove that a key is absent, because it may never have received a hint. So a read
// reports a key as absent only after R primaries (of each ring, while the ring changes) have answered. If a
// primary is unreachable, the read asks all candidates first, because a fallback may have the only copy. If
// it finds no value and fewer than R primaries answer, the read fails with QuorumNotMet.
//
// Replies count only in the rings in which the read began: a node that has left the ring since, and perhaps
// joined it again, may hold nothing any more. If the rings have changed, the read has to begin anew.
#pragma once

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/request/own_copy.h"
#include "nodecore/engine/request/replica_ranking.h"

namespace ringmaster {

class ReadOperation {
public:
    ReadOperation(wire::RequestId id, const OperationPorts& ports, GetRequest request, OperationTime time,
                  ReplicaRanking& ranking, GetCallback done);

    // compared: the peers that a batch has asked for this read in vain. They are asked first, so that a copy
    // that differs is repaired. The trace has their questions already.
    void start(std::vector<NodeId> compared = {});
    // Returns false and changes nothing if the operation does not wait for this reply from this node.
    [[nodiscard]] bool replied(NodeId from, const wire::ReadReply& reply);
    void linkLost(NodeId node);
    // The replies are slow: asks all remaining candidates, and waits for no more replies than the quorum.
    void hedge();
    void deadlineReached();
    // Fails the read with this error unless the client has been answered.
    void giveUp(const Error& why);

    bool isAnswered() const { return m_done == nullptr; }
    // The client has not been answered, and the rings are not those in which the read began.
    bool isOutdated() const { return !isAnswered() && hasRingChanged(); }
    struct Unanswered {
        GetRequest request;
        GetCallback done;
    };
    // Ends the operation without an answer. Use for a read that begins anew.
    Unanswered abandon() { return {std::move(m_request), std::exchange(m_done, nullptr)}; }
    // The client has been answered and no more replies are expected.
    bool finished() const { return m_done == nullptr && (m_isStopped || m_tally.waitingCount() == 0); }
    // How many stale replicas were sent the merged set.
    int repaired() const { return m_repaired; }
    OperationTime time() const { return m_time; }
    const Key& key() const { return m_request.key; }

private:
    bool hasRingChanged() const { return m_ports.peers.rings().digest() != m_ringDigest; }
    void ask(NodeId node);
    void addReply(NodeId from, const Result<QByteArray>& held);
    void askForShortfall();
    void askEveryone();
    void conclude();
    // True if the merged set answers the read: it has a value, or the key is proven absent. A value counts as
    // expired only after every reachable replica has told its time.
    bool isConclusive(const SiblingSet& merged) const;
    bool canHearMore() const;
    void askRemainingOrFail();
    bool isAbsenceProven() const;
    void answer(SiblingSet merged);
    bool repliesDisagree() const;
    bool isSettled() const;
    void repairIfComplete();
    void fail(RequestFailure failure);
    struct Reply {
        NodeId from;
        QByteArray set; // encoded; replies with equal sets share one buffer
        SiblingSet decoded;
    };
    [[nodiscard]] Result<Reply> decoded(NodeId from, const QByteArray& set) const;
    SiblingSet mergedReplies(std::vector<Dot>* contradictions = nullptr) const;
    SiblingSet shownReplies() const; // merged, and without what has expired
    void note(TraceEvent event, NodeId node, const QString& detail = {}) const;
    void traceUnreachablePrimaries() const;
    bool isPrimary(NodeId node) const;
    bool wasCompared(NodeId node) const;

    wire::RequestId m_id;
    const OperationPorts& m_ports;
    GetRequest m_request;
    OperationTime m_time;
    ReplicaRanking& m_ranking;
    int m_n = 0;
    quint64 m_ringDigest = 0; // of the rings in which the read began
    QuorumTally m_tally;
    OwnCopy m_own;
    std::vector<Reply> m_replies;
    std::vector<NodeId> m_damaged; // primaries whose copy fails its checksum
    std::vector<NodeId> m_primaries;
    std::vector<NodeId> m_compared;
    std::optional<WallTime> m_earliestClock; // in the replies of other nodes
    bool m_hadUnreachablePrimary = false;    // when the read began
    bool m_isStopped = false;                // failed or past the deadline: waits for no more replies
    bool m_isHedged = false;
    int m_repaired = 0;
    GetCallback m_done; // null once called
};

} // namespace ringmaster
