// SPDX-License-Identifier: GPL-3.0-or-later
// The rule for building preference lists.
//
// The caller walks clockwise from a slot and calls meet() for each node on the way. A node from a zone that
// is not in the list yet is added at once. Other nodes wait: when there are no new zones left, they fill the
// rest of the list in the order in which they were met. A node without a zone is a zone of its own.
#pragma once

#include <QString>

#include <vector>

namespace ringmaster {

// The zone of each node as a number from 0 to count - 1.
struct ZoneIndex {
    std::vector<int> zoneOfNode;
    int count = 0;

    explicit ZoneIndex(const std::vector<QString>& zones);
    ZoneIndex() = default;
};

class PreferenceWalk {
public:
    // want: length of the list. zones must outlive the walk.
    PreferenceWalk(const ZoneIndex& zones, int want);

    void restart();
    // Adds the next node on the way; ignores nodes that were met before. Returns true if the list is
    // complete, so that the walk can end.
    bool meet(int node);
    // Ends the walk and returns the list as node indices. It is shorter than `want` if there were not enough
    // nodes. Valid until restart().
    const std::vector<int>& finish();

private:
    bool isComplete() const;

    const ZoneIndex& m_zones;
    size_t m_want;
    int m_zonesMet = 0;
    quint64 m_turn = 0; // number of restarts; marks that equal m_turn belong to the current walk
    std::vector<quint64> m_nodeMarks;
    std::vector<quint64> m_zoneMarks;
    std::vector<int> m_list;
    std::vector<int> m_waiting;
};

} // namespace ringmaster
