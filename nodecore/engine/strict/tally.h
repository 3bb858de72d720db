// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the answers to one round. A round succeeds with a majority of the primaries in each of its rings.
#pragma once

#include "nodecore/engine/request/quorum_report.h"
#include "nodecore/engine/strict/ring_history.h"
#include "nodecore/engine/wire/strict_messages.h"

#include <optional>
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
        bool isAwaited() const { return !verdict && !isLost; }
    };

    Tally() = default;
    // Only the deciding ring accepts. The other phases ask all rings of the history.
    Tally(const RingHistory& history, Slot slot, wire::Phase phase);

    std::vector<Entry>& entries() { return m_entries; }
    // Returns null unless the round waits for this node.
    Entry* awaited(NodeId node);

    bool hasSucceeded() const;
    bool maySucceed() const;
    bool hasRefusal() const;
    // True if a majority of the deciding ring is reachable.
    bool reachesMajority() const;
    QuorumReport report(NodeId proposer) const;

private:
    using Group = std::vector<size_t>; // indices of entries
    template <class Counts>
    bool isMajority(const Group& group, Counts counts) const;

    std::vector<Entry> m_entries;
    std::vector<Group> m_groups; // the deciding ring first
};

} // namespace ringmaster::strict
