// SPDX-License-Identifier: GPL-3.0-or-later
// The rings whose primaries may hold votes, oldest first. The last ring decides; the others are asked until
// their votes have moved to it. Compare Whittaker et al., "Matchmaker Paxos" (2020).
//
// A plain value. Histories merge to the same result in any order, and never return to an earlier value.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/engine/ring/hash_ring.h"

#include <map>
#include <vector>

namespace ringmaster::strict {

class RingHistory {
public:
    struct TermId {
        quint64 number = 0;
        quint64 ring = 0; // its digest; orders terms that two sides of a partition have begun
        friend auto operator<=>(TermId, TermId) = default;
    };
    struct Term {
        std::vector<RingMember> members;
        HashRing ring;
    };

    bool isEmpty() const { return m_terms.empty(); }
    const std::map<TermId, Term>& terms() const { return m_terms; }
    // Both require a history that is not empty.
    const HashRing& deciding() const { return m_terms.rbegin()->second.ring; }
    quint64 decidingDigest() const { return m_terms.rbegin()->first.ring; }
    bool includes(NodeId node) const;

    void append(std::vector<RingMember> members, int replicas);
    void retireEarlierTerms();

    // A node that may have forgotten votes raises its mark by a random step. That makes a history in which it
    // has never voted.
    quint64 markOf(NodeId node) const;
    void raiseMark(NodeId node, quint64 mark);

    void merge(const RingHistory& other);
    // 0 only for an empty history.
    quint64 digest() const;

    void encode(ByteWriter& to) const;
    static RingHistory decode(ByteReader& from);

private:
    void insert(quint64 number, std::vector<RingMember> members, int replicas);
    void retireBelow(TermId floor);

    std::map<TermId, Term> m_terms;
    TermId m_floor; // earlier terms are retired
    std::map<NodeId, quint64> m_marks;
};

} // namespace ringmaster::strict
