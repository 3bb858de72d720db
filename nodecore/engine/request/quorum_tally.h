// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the answers to one request and decides whether its quorum is met or can still be met. Pure.
#pragma once

#include "nodecore/engine/request/quorum_report.h"

#include <algorithm>
#include <optional>
#include <vector>

namespace ringmaster {

class QuorumTally {
public:
    enum class Verdict {
        Pending,
        Met,        // enough answers, and enough of them from primaries
        Impossible, // too few nodes are left; becomes Pending if a candidate is added
    };

    // The ring in which a candidate is a replica; a fallback counts in the ring of its primary. While the
    // ring changes, the quorum has to be met in both rings (ring/ring_view.h).
    enum class Rings : quint8 { Neither = 0, Current = 1, Next = 2, Both = 3 };

    // Answers needed in each ring. The two differ while N, R or W changes.
    struct Needed {
        int current = 0;
        int next = 0;

        Needed(int ofEach) // NOLINT(google-explicit-constructor): the same number for both rings
            : Needed(ofEach, ofEach)
        {}
        Needed(int ofCurrent, int ofNext)
            : current(ofCurrent)
            , next(ofNext)
        {}
        int in(Rings ring) const { return ring == Rings::Current ? current : next; }
        int most() const { return std::max(current, next); }
    };

    // needed: all answers (R or W). primariesNeeded: how many of them must come from primaries (PR or PW).
    explicit QuorumTally(Needed needed, Needed primariesNeeded = 0)
        : m_needed(needed)
        , m_primariesNeeded(primariesNeeded)
    {}

    Needed needed() const { return m_needed; }
    // For a ring that changed during the request.
    void setNeeded(Needed needed, Needed primariesNeeded)
    {
        m_needed = needed;
        m_primariesNeeded = primariesNeeded;
    }

    // Adds a node that may be asked. Add each node once.
    void addCandidate(NodeId node, ReplicaRole role, Rings rings = Rings::Both);
    // Adds a fallback that keeps a hint for `primary`, which must be a candidate. The fallback will hand its
    // copy to the primary, so the primary and its fallbacks count as one answer. Does nothing if node is a
    // candidate already.
    void addFallbackFor(NodeId node, NodeId primary);
    // For a ring that changed during the request: in which rings the node and its fallbacks count from now
    // on.
    void setRings(NodeId node, Rings rings);
    bool isCandidate(NodeId node) const;

    // The first candidate that has not been asked, in the order of addition; nullopt if all were asked.
    std::optional<NodeId> nextToAsk() const;
    void markAsked(NodeId node);
    // Returns false and changes nothing if the node was not asked, or has answered or failed already.
    bool markAnswered(NodeId node, Duration after);
    // Returns false and changes nothing if the node has answered or failed already. It need not have been
    // asked.
    bool markMissing(NodeId node, MissingReason reason, const QString& detail = {});
    // Call when the deadline has passed: marks every node that was asked and has not answered.
    void markUnansweredMissing();
    // Call when the quorum cannot be met: marks every primary that was not asked.
    void markUnaskedMissing();

    Verdict verdict() const { return verdict(m_primariesNeeded); }
    // The verdict for a different number of answers from primaries.
    Verdict verdict(Needed primariesNeeded) const;
    // True if the node was asked and has neither answered nor failed.
    bool isWaiting(NodeId node) const;
    int waitingCount() const;
    std::vector<NodeId> waiting() const;
    // How many more nodes have to be asked to reach the quorum, if all nodes asked so far answer.
    int shortfall() const;

    // The caller fills in n and coordinator.
    QuorumReport report() const;

private:
    enum class Status : quint8 { NotAsked, Asked, Answered, Missing };
    struct Candidate {
        NodeId node;
        ReplicaRole role = ReplicaRole::Primary;
        Status status = Status::NotAsked;
        Rings rings = Rings::Both;
        NodeId copyOf; // the primary for which a fallback keeps a hint; otherwise the node itself
    };
    // Distinct copies in one ring whose status satisfies isWanted.
    struct Copies {
        int all = 0;
        int primaries = 0;
    };
    template <class IsWanted>
    Copies copiesIn(Rings ring, IsWanted isWanted) const;
    Candidate* find(NodeId node);
    Verdict verdictIn(Rings ring, int primariesNeeded) const;
    int shortfallIn(Rings ring) const;

    Needed m_needed;
    Needed m_primariesNeeded;
    std::vector<Candidate> m_candidates;
    std::vector<QuorumReport::Answer> m_answers;
    std::vector<QuorumReport::Missing> m_missing;
};

} // namespace ringmaster
