// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the replies to one NamesRequest. They suffice when, for every slot, they come from replicas that
// could also prove to a read that a key is absent. A plain value.
#pragma once

#include "nodecore/engine/request/quorum_report.h"
#include "nodecore/engine/wire/index_messages.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

// So many primaries of each slot of this ring must answer.
struct NameQuorum {
    const HashRing* ring = nullptr;
    int needed = 0;
    std::optional<quint64> view = {}; // for strict keys: only the voters of this view count
};

class NameTally {
public:
    void markAsked(NodeId node) { m_members[node] = {}; }
    void markMissing(NodeId node, MissingReason reason) { m_members[node] = {.missing = reason}; }
    // Ignores the reply's names.
    void markAnswered(NodeId node, wire::NamesReply reply, Duration after);

    bool awaits(NodeId node) const;
    // NoAnswer: the members that are awaited.
    std::vector<NodeId> missing(MissingReason reason) const;

    // Returns the first slots that lack the quorum; nothing if it is met.
    std::optional<SlotRange> gapIn(const NameQuorum& quorum) const;
    QuorumReport reportOf(const NameQuorum& quorum, SlotRange slots) const;

private:
    struct Member {
        MissingReason missing = MissingReason::NoAnswer; // while there is no reply
        std::optional<wire::NamesReply> reply = {};
        Duration after{0};
    };

    Member memberOf(NodeId node) const;
    bool counts(NodeId node, const NameQuorum& quorum, SlotRange slots) const;

    std::map<NodeId, Member> m_members;
};

} // namespace ringmaster
