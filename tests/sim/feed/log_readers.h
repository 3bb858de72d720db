// SPDX-License-Identifier: GPL-3.0-or-later
// Gives each node of a run a change log, and a reader that follows the log through all lives of the node. The
// readers pause at random, so that a small log leaves them behind. ReaderChecker checks what they get.
#pragma once

#include "tests/sim/scenario.h"

namespace ringmaster::sim {

// Returns the size of the change logs in the run of this seed; 0 for a run without them.
quint64 drawChangeLogBytes(quint64 seed);

class LogReaders {
public:
    using Violated = std::function<void(const QString& what)>;
    // Does nothing in a scenario without change logs. Create it before the nodes start; the cluster must not
    // run after this object is destroyed.
    LogReaders(VirtualCluster& cluster, const Scenario& scenario, Violated violated);
    ~LogReaders();

    // Call this when the node's disk is lost or replaced, before the node starts again.
    void storeLost(int node);
    // Lets the readers of all running nodes read everything.
    void readToEnd();

private:
    struct Reader;
    Store& open(int node, Store& disk);
    void readLater(int node);
    bool readPage(int node);

    VirtualCluster& m_cluster;
    const Scenario& m_scenario;
    Violated m_violated;
    SeededRandom m_random;
    std::map<int, std::unique_ptr<Reader>> m_readers; // by node
};

} // namespace ringmaster::sim
