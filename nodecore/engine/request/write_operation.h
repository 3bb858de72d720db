// SPDX-License-Identifier: GPL-3.0-or-later
// One coordinated write or delete. Mints the dot on this node, waits until it is durable here, and only then
// sends the set to the other replicas. Answers the client after W acknowledgements.
//
// For a primary that is unreachable or refuses the write (its disk is full, for example), the next healthy
// node on the ring keeps a hint and counts towards W. If there is no such node, this node keeps the hint,
// which does not count. After answering its client the operation continues until every replica has answered
// or the deadline has passed, so that every replica that missed the write gets a hint.
//
// The quorum is counted in the rings that are valid when the client is answered, not when the write began: a
// write may finish after a ring change has copied the data, and the copy would lack the write.
#pragma once

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/storage/hint_store.h"

#include <map>
#include <span>

namespace ringmaster {

// Returns the answer to a write that has met its quorum. Takes the set out of `minted`.
PutResponse takeResponse(MintedWrite& minted, QuorumReport report);

// Returns the delta of a write if it has one, and otherwise its set.
const QByteArray& setOrDeltaOf(const MintedWrite& minted);
inline bool asksForWholeSet(const std::optional<Error>& reply)
{
    return reply && reply->code == ErrorCode::PreconditionFailed;
}

// Keeps the minted set on this node for a primary that misses the write. A hint that cannot be stored fails
// no request: anti-entropy brings the write to the replica later.
void keepOwnHint(const OperationPorts& ports, NodeId primary, const PutRequest& request,
                 const QByteArray& set);

class WriteOperation {
public:
    WriteOperation(wire::RequestId id, const OperationPorts& ports, PutRequest request, OperationTime time,
                   PutCallback done);

    // Returns true if the quorum can be met; the caller then mints the version and calls minted(). Returns
    // false if not; the client has been answered and nothing was written.
    // soFar: MayBeWritten if an earlier attempt has minted the version.
    [[nodiscard]] bool start(RequestEffect soFar = RequestEffect::NothingWritten);
    // How far a write has come that began without fallbacks, on this node as a primary of a stable ring.
    struct Progress {
        quint64 ringDigest = 0;
        std::span<const NodeId> peers; // the other primaries that were reachable
        std::span<const NodeId> away;  // those that were not
        bool areHintsKept = false;     // for them
        std::optional<MintedWrite> minted;
        std::span<const NodeId> asked;
        std::vector<QuorumReport::Answer> answers; // including this node's
    };
    // Continues such a write, instead of start(). The callback may be null if the client has been answered.
    void resume(const Progress& progress);
    const PutRequest& request() const { return m_request; }
    // The primary for which this node keeps the minted version as a hint; nullopt if this node is a primary.
    std::optional<NodeId> hintOwner() const;

    // Call when the minted version is durable on this node, or minting has failed.
    void minted(const Result<MintedWrite>& minted);
    // Returns false and changes nothing if the operation does not wait for this reply from this node.
    [[nodiscard]] bool replied(NodeId from, const wire::WriteReply& reply);
    void linkLost(NodeId node);
    void deadlineReached();

    bool isAnswered() const { return m_done == nullptr; }
    OperationTime time() const { return m_time; }
    // The client has been answered and no more replies are expected.
    bool finished() const { return m_done == nullptr && (m_isStopped || m_tally.waitingCount() == 0); }

private:
    // Chooses the node that keeps a hint for a primary that misses the write.
    void assignFallback(NodeId primary);
    void addFallbackFor(NodeId fallback, NodeId primary);
    // Chooses another node for a fallback that failed, or a fallback for a primary that failed.
    void replaceFailed(NodeId node);
    // Chooses a fallback for each unreachable node of these.
    void assignFallbacksForUnreachable(const std::vector<NodeId>& primaries);
    // Recounts the quorum if the ring has changed since the last call.
    void adoptRingChange();
    void sendToReplicas();
    void sendWholeSet(NodeId primary);
    void keepOwnHints();
    void conclude();
    void fail(RequestFailure failure);
    void note(TraceEvent event, NodeId node, const QString& detail = {}) const;
    int n() const { return m_n; }

    wire::RequestId m_id;
    const OperationPorts& m_ports;
    PutRequest m_request;
    OperationTime m_time;
    int m_n = 0;
    quint64 m_ringDigest = 0;       // of the rings in which the tally counts
    std::vector<NodeId> m_replicas; // in those rings: current replicas, then new ones
    std::vector<NodeId> m_walk;     // primaries, then fallbacks; empty until the first fallback is needed
    size_t m_nextFallback = 0;      // index into m_walk
    std::map<NodeId, NodeId> m_primaryOfFallback; // fallback → primary
    std::vector<NodeId> m_ownHints;               // primaries for which this node will keep a hint itself
    std::vector<NodeId> m_refusedDelta;
    QuorumTally m_tally;
    std::optional<MintedWrite> m_minted;
    bool m_isStopped = false;
    PutCallback m_done; // null once called
};

} // namespace ringmaster
