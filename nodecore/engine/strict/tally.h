// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the answers to one round. A round succeeds with a majority of the primaries in each of its rings.
#pragma once

#include "nodecore/engine/request/quorum_report.h"
#include "nodecore/engine/strict/clocks.h"
#include "nodecore/engine/strict/ring_history.h"
#include "nodecore/engine/wire/strict_messages.h"

#include <QVarLengthArray>

#include <optional>
#include <span>
#include <vector>

namespace ringmaster::strict {

QString describe(wire::Verdict refusal);

class Tally {
public:
    struct Entry {
        NodeId node;
        std::optional<wire::Verdict> verdict = {};
        bool isLost = false; // unreachable before it has answered
        Duration after{0};
        WallTime clock = {}; // at the time of its answer
        quint64 dueVersion = 0;
        bool isAwaited() const { return !verdict && !isLost; }
        // Most refusals may end, so a repeated round asks these voters again.
        bool mayStillGrant() const { return !isLost && verdict != wire::Verdict::Granted; }
    };

    Tally() = default;
    // A read or a prepare asks all rings of the history.
    Tally(const RingHistory& history, Slot slot);
    // Only the deciding ring accepts and learns.
    void beginInDecidingRing();

    std::vector<Entry>& entries() { return m_entries; }
    // Returns null unless the round asks this node.
    Entry* find(NodeId node);

    bool hasSucceeded() const;
    bool maySucceed() const;
    bool hasRefusal() const;
    std::vector<NodeId> refusersWith(wire::Verdict verdict) const;
    // True if a majority of the deciding ring is reachable.
    bool reachesMajority() const;
    // Both are about the primaries of the deciding ring.
    bool awaitsPrimary() const;
    bool areMajority(const std::vector<NodeId>& nodes) const;
    // Of the primaries of the deciding ring that have granted. own: the proposer's clock. now: counted like
    // Entry::after.
    Clocks clocks(WallTime own, Duration now) const;
    QuorumReport report(NodeId proposer) const;

private:
    using Group = QVarLengthArray<size_t, 5>; // indices of entries
    std::span<const Entry> primaries() const;
    template <class Counts>
    bool isMajority(const Group& group, Counts counts) const;

    std::vector<Entry> m_entries;
    QVarLengthArray<Group, 2> m_groups; // the deciding ring first
};

} // namespace ringmaster::strict
