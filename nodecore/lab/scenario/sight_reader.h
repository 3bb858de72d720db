// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the nodes of a run what they hold, for the picture of a story. One thread; destroying it cancels its
// requests.
#pragma once

#include "nodecore/lab/scenario/script_requests.h"
#include "nodecore/lab/scenario/write_load.h"

namespace ringmaster::scenario {

class SightReader : public QObject {
public:
    // All arguments must outlive the reader.
    SightReader(const Script& script, RunCluster& cluster, ScriptRequests& requests, const WriteLoad& load)
        : m_script(script)
        , m_cluster(cluster)
        , m_requests(requests)
        , m_load(load)
    {}

    // Carries out a "show" statement. nodes: the statement's, with roles filled.
    void show(const Statement& statement, const QStringList& nodes, const Done& done);
    void look(const std::function<void(const Sight&)>& done);

private:
    Sight emptySight() const;
    void lookAt(NodeSight& node, const Done& done);
    void lookAtRing(const Done& done);
    void lookAtTrees(TreeSight& trees, const Done& done);
    void learnActors(const QString& node, const Done& done);

    const Script& m_script;
    RunCluster& m_cluster;
    ScriptRequests& m_requests;
    const WriteLoad& m_load;
    ClusterSnapshot m_clusterNow; // after a join
    ActorNames m_actors;
    QStringList m_treeNodes; // of the latest "show trees"
    Slot m_treeSlot;
};

} // namespace ringmaster::scenario
