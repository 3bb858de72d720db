// SPDX-License-Identifier: GPL-3.0-or-later
// Injects the faults of a scenario into a cluster, and heals them.
#pragma once

#include "tests/sim/scenario.h"
#include "tests/sim/trace.h"
#include "tests/support/virtual_cluster.h"

namespace ringmaster::sim {

class FaultInjector {
public:
    struct Events {
        std::function<void(int node)> crashed;      // its running requests will not be answered
        std::function<void(int node)> storeLost;    // its disk was lost or restored to an older state
        std::function<bool(int node)> mustStayDown; // true if the end of a fault must not restart the node
        std::function<int(int node)> requestsAt;    // the number of its running requests
    };

    // All arguments must outlive this object.
    FaultInjector(VirtualCluster& cluster, const Scenario& scenario, SeededRandom& random, Trace& trace,
                  Events events);

    // Schedules the faults.
    void begin();
    // Ends all faults: every node runs, reaches every other node, and can write to its disk.
    void heal();

private:
    void faultBegins(size_t index);
    void faultEnds(size_t index);
    void setWays(const Fault& fault, bool faulty);
    int chooseVictim(const Fault& fault) const;
    bool hasFailed(int node) const; // its disk has failed
    void crash(size_t index);
    void announceStop(int node);
    void failSync(size_t index);
    void rotDisk(int node);
    void comeBack(size_t index);
    void say(const QString& what); // only in the log
    void recordBeginning(size_t index);

    VirtualCluster& m_cluster;
    const Scenario& m_scenario;
    SeededRandom& m_random;
    Trace& m_trace;
    Events m_events;
    bool m_healed = false;
    std::map<size_t, int> m_victims;                                  // by fault, after its beginning
    std::map<int, size_t> m_downBy;                                   // node → the fault that keeps it down
    std::set<int> m_stopping;                                         // nodes that have announced a stop
    std::map<size_t, std::unique_ptr<VirtualDisk::Backup>> m_backups; // by fault
};

} // namespace ringmaster::sim
