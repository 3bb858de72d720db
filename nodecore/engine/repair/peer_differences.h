// SPDX-License-Identifier: GPL-3.0-or-later
// What the last comparison with each peer has found, for the statistics. A plain value; time is passed in.
#pragma once

#include "nodecore/base/types.h"

#include <algorithm>
#include <map>
#include <optional>

namespace ringmaster {

struct ComparisonView {
    quint64 slotsLeft = 0; // that differ and are not repaired yet
    Duration age{0};       // since the two hash trees were compared
};

class PeerDifferences {
public:
    // The hash trees differ in this many slots. Clients may have written some of them at this moment.
    void compared(NodeId peer, quint64 slots, MonoTime now) { m_last[peer] = {slots, now}; }
    // At most this many of them are left to repair.
    void repaired(NodeId peer, quint64 slotsLeft)
    {
        if (const auto last = m_last.find(peer); last != m_last.end())
            last->second.slotsLeft = std::min(last->second.slotsLeft, slotsLeft);
    }

    std::optional<ComparisonView> with(NodeId peer, MonoTime now) const
    {
        const auto last = m_last.find(peer);
        if (last == m_last.end())
            return std::nullopt;
        return ComparisonView{last->second.slotsLeft, now - last->second.at};
    }

private:
    struct Last {
        quint64 slotsLeft = 0;
        MonoTime at;
    };
    std::map<NodeId, Last> m_last;
};

} // namespace ringmaster
