// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out the acts of an OperatorPlan on a healthy cluster. Each act runs the cluster for a while, and
// may leave nodes down; finishAct() starts them.
#pragma once

#include "tests/sim/operators/operator_plan.h"
#include "tests/support/virtual_cluster.h"

#include <set>

namespace ringmaster::sim {

// A cluster as the plan describes it, in which only the first node has no --join. Not started.
std::unique_ptr<VirtualCluster> clusterOf(const OperatorPlan& plan, quint64 seed);

class Operator {
public:
    struct Events {
        std::function<void(const QString& what)> did;
        std::function<void(const QString& what)> violation;
    };

    // The cluster and the plan must outlive this object.
    Operator(VirtualCluster& cluster, const OperatorPlan& plan, Events events);

    void carryOut(OperatorAct act);
    void finishAct();

    // Returns true if the node runs as a member of the cluster that the run began with.
    bool isOurs(int node) const;
    // The number of nodes whose disks the last act has emptied or replaced by older ones.
    int disksHarmed() const { return static_cast<int>(m_harmed.size()); }
    bool hasHarmed(int node) const { return m_harmed.contains(node); }
    // Returns true if the last act has restored a snapshot that no later start of its node shows to be old.
    // Such a node is not known to lack writes until it has been compared.
    bool hasHiddenRollBack() const { return m_hasHiddenRollBack; }

private:
    void moveFolders();
    void swapFolder();
    void restoreBackup();
    void rollBack();
    void wipeFounder();
    void loseDisks();
    void runSecondCluster();

    int anyNode();
    std::vector<int> someNodes(int least, int most);
    void end(int node); // by a stop or a kill
    void pass(Duration least, Duration most);
    void letOneNodeLag();
    void did(const char* what, int node);

    VirtualCluster& m_cluster;
    const OperatorPlan& m_plan;
    Events m_events;
    SeededRandom m_random;
    std::set<int> m_foreign; // nodes that run with the folder of the second cluster
    std::set<int> m_harmed;
    bool m_hasHiddenRollBack = false;
};

} // namespace ringmaster::sim
