// SPDX-License-Identifier: GPL-3.0-or-later
// Decides how long the writer lets a group grow.
//
// A commit costs as much processor time as dozens of its records. Clients that have shared a commit get their
// answers together, and tend to write again together. So after a group of several objects the writer waits
// until most of them have come, but only for a moment. A client that writes one key at a time never waits.
//
// Independent clients do not write together. At a moderate rate their small commits follow each other at
// once, and take as much processor time as a full load. So where processors are scarce, the writer also
// pauses after a group of several objects. The pause delays a lone client's short pipelines too.
#pragma once

#include <algorithm>
#include <chrono>

namespace ringmaster {

class CommitPacer {
public:
    using Time = std::chrono::steady_clock::time_point;
    // Wait until a group has this many objects, or until that time. Before pauseEnds, wait for enoughObjects.
    struct Goal {
        int objects = 0; // at most enoughObjects
        Time until = {};
        Time pauseEnds = {};
    };

    static constexpr int enoughObjects = 24; // to wait for more would leave other nodes idle
    // Without crowding the next commit is due this long, for each expected object, after the last one began.
    static constexpr std::chrono::microseconds waitPerObject{170};
    // Where threads queue for processors, as with many nodes on one machine, objects come more slowly and
    // each commit delays other nodes. So the wait is multiplied by the crowding, up to this factor.
    static constexpr double mostStretch = 3;
    // A pause counts from the start of the last commit. It grows with the crowding, up to a crowding of 1.
    static constexpr std::chrono::microseconds longestPause{3000};
    // If clients are few, a pause blocks them all. So it lasts at most this long for each object of m_peak.
    static constexpr std::chrono::microseconds pausePerObject{400};

    // crowding: see Crowding::at().
    void commitBegins(int objects, Time now, double crowding = 0);
    Goal goal() const { return m_goal; }

private:
    Goal m_goal;
    int m_unpaced = 0; // commits that follow without a wait, because a wait was in vain
    int m_backOff = 0; // that number after the last such wait; it fades with each useful one
    double m_peak = 0; // of the recent groups; it fades with each commit
};

} // namespace ringmaster
