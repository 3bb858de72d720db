// SPDX-License-Identifier: GPL-3.0-or-later
// How often runs have reached the cases that counters, sets and maps are simulated for.
#pragma once

#include <QtGlobal>

namespace ringmaster::sim {

struct MergingTally {
    qint64 writes = 0;    // acknowledged
    qint64 joins = 0;     // answers whose value is the join of several states
    qint64 recreated = 0; // times that a key had a value again after it was reaped

    void add(const MergingTally& other)
    {
        writes += other.writes;
        joins += other.joins;
        recreated += other.recreated;
    }
};

} // namespace ringmaster::sim
