// SPDX-License-Identifier: GPL-3.0-or-later
// Tracks whether the data of a ring change has arrived, on this node and on all receiving nodes.
//
// A node receives a slot if the next ring makes it a replica and the current one does not. If N, R or W
// change, every node receives all its slots (RingView::needsEveryNode). A slot has arrived once the node was
// compared with enough of the slot's current replicas (AntiEntropy::CompletedRound; Comparisons defines how
// many). Only comparisons that begin after all reachable members see the same two rings count, because from
// then on every write goes to the replicas of both rings. A node that has all its slots reports this
// (wire::RingState); the member that ends the change waits for these reports.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/membership/rules/comparisons.h"
#include "nodecore/engine/ring/ring_view.h"

#include <map>
#include <optional>
#include <set>

namespace ringmaster {

// Returns the error for a change that is requested while the ring changes.
std::unexpected<Error> otherChangeIsUnderWay();

class RingChange {
public:
    explicit RingChange(NodeId self)
        : m_self(self)
    {}

    // A member's last report: the change that it sees, and the change for which it has all its data.
    struct Report {
        quint64 change = 0;
        quint64 caughtUp = 0;
        friend bool operator==(const Report&, const Report&) = default;
    };

    // change: MemberTable::changesDigest, equal only if the same records lead to the same rings. So reports
    // on a cancelled change do not count for a later one, even to the same ring. Forgets everything about
    // earlier changes. gone: members that are being removed or replaced and will not answer again.
    void ringsChanged(const RingView& rings, quint64 change, std::set<NodeId> gone);
    void reported(NodeId member, Report report);
    void forget(NodeId member) { m_reports.erase(member); }
    bool isSeenBy(NodeId member) const
    {
        const auto found = m_reports.find(member);
        return found != m_reports.end() && found->second.change == m_change;
    }
    // Checks whether all reachable members see the same rings, and remembers since when. If the change needs
    // every node, each of them must have seen it once, because an unreachable one might still form quorums by
    // the old N, R and W.
    template <class IsReachable>
    void observe(const RingView& rings, const std::vector<NodeId>& members, IsReachable isReachable,
                 MonoTime now)
    {
        bool agree = !rings.needsEveryNode() || haveAllSeenIt(rings);
        for (const NodeId member : members) {
            if (member == m_self || !isReachable(member))
                continue;
            agree = agree && isSeenBy(member);
        }
        if (!agree && m_agreedSince) {
            m_agreedSince.reset();
            m_compared.clear();
            recompute(rings);
        } else if (agree && !m_agreedSince)
            m_agreedSince = now;
    }
    bool allAgree() const { return m_agreedSince.has_value(); }

    // Call this when an anti-entropy round that started at `began` found no difference between this node and
    // `peer`. isFilled: see Comparisons::add().
    void compared(const RingView& rings, NodeId peer, MonoTime began, bool isFilled);
    // Recomputed by compared() and ringsChanged().
    bool hasCaughtUp() const { return m_hasCaughtUp; }
    Report own() const { return {m_change, m_hasCaughtUp ? m_change : 0}; }
    // Returns true if every receiving node has all its data.
    bool isOver(const RingView& rings) const;

private:
    void recompute(const RingView& rings);
    bool haveAllSeenIt(const RingView& rings) const;

    NodeId m_self;
    std::set<NodeId> m_gone;
    quint64 m_change = 0;
    std::optional<MonoTime> m_agreedSince;
    std::map<NodeId, Report> m_reports;
    std::set<NodeId> m_haveSeenIt; // the current change, at any time
    Comparisons m_compared;        // since all members agree
    bool m_hasCaughtUp = false;
};

} // namespace ringmaster
