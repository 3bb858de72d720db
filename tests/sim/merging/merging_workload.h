// SPDX-License-Identifier: GPL-3.0-or-later
// Decides when the counters, sets and maps of a run are used: in bursts, around the faults and while they are
// being reaped. Does nothing in a run without such keys.
#pragma once

#include "tests/sim/merging/merging_client.h"

#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace ringmaster::sim {

class MergingWorkload {
public:
    // REQUIRES: no node has started, and no other WriteWatcher is set later.
    explicit MergingWorkload(MergingPorts ports);
    Q_DISABLE_COPY_MOVE(MergingWorkload)

    void begin();
    void stop();
    bool isIdle() const;
    // Returns a judge that also records what pages show of these keys.
    PageJudge alsoRecording(PageJudge judge);
    // Reads all keys. If the run reaps, it then deletes them, and uses them again as they are reaped.
    // converge: runs the cluster until it has converged, or returns false. REQUIRES: it has converged.
    void finish(const std::function<bool()>& converge);

    // Appends these keys to the others.
    std::vector<QByteArray> keys(std::vector<QByteArray> others = {}) const;
    MergingTally tally() const;
    std::vector<Violation> violations(const Promises& promises) const;

private:
    Duration drawEventfulTime();
    void later(Duration delay, std::function<void()> step);
    void burst(MergingClient& client, Duration from, Duration length, int calls);
    void act(MergingClient& client);
    void clear(MergingClient& client);
    void noteRemoval(int node, const WriteBatch::ObjectChange& change);
    void sendFinal(MergingCall call);
    void await(const QString& what, const std::function<bool()>& condition);

    MergingPorts m_ports;
    SeededRandom m_random;
    std::deque<MergingClient> m_clients;
    std::map<QByteArray, MonoTime> m_reapedAt; // by key
    bool m_isStopped = false;
    int m_stops = 0; // a stop cancels the steps that were scheduled before it
    std::vector<Violation> m_violations;
};

} // namespace ringmaster::sim
