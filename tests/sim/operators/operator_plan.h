// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator does to the data folders of a cluster in one run, drawn from a seed.
#pragma once

#include <QString>

#include <vector>

namespace ringmaster::sim {

enum class OperatorAct {
    MoveFolders,   // copies the latest folders of any number of nodes, all at once or one after another
    SwapFolder,    // runs a node with an empty folder for a while, then with its own again
    RestoreBackup, // puts back a copy that was made while the node was stopped
    RollBack,      // restores a snapshot of a running machine
    WipeFounder,   // the node without --join loses its disk, while the others are up or down
    LoseDisks,     // several nodes lose their disks, each while the ones before may still be refilled
    SecondCluster, // some nodes of another cluster with the same names run on the same addresses
};

struct OperatorPlan {
    quint64 seed = 0;
    int nodes = 3;
    int replicas = 3;
    bool isFinalized = true; // false: the cluster still uses the previous peer protocol
    double loss = 0;         // of messages
    // The cluster heals after each act. Empty: the run has no operator.
    std::vector<OperatorAct> acts = {};

    bool has(OperatorAct act) const;
};

OperatorPlan drawOperatorPlan(quint64 seed);
QString describe(OperatorAct act);
QString describe(const OperatorPlan& plan);

} // namespace ringmaster::sim
