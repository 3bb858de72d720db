// SPDX-License-Identifier: GPL-3.0-or-later
// One run of a script on a cluster: hands each statement to the part that carries it out, and cleans up.
//
// Make one call at a time, and wait for its callback; only look() and interrupt() may be called meanwhile.
// Each callback runs once, now or later, unless the stage is destroyed first. Lives on one thread.
#pragma once

#include "nodecore/lab/scenario/fault_injector.h"
#include "nodecore/lab/scenario/sight_reader.h"

namespace ringmaster::scenario {

class Stage : public QObject {
public:
    // With Alike, "any" hits the same nodes in every run, and on a cluster of the run's own, the same
    // replicas are asked and answer in the same order.
    enum class Runs { Varied, Alike };

    // port: must outlive the stage.
    Stage(ClusterPort& port, Script script, Runs runs);

    // Empty until open() has succeeded.
    const QList<RunKey>& keys() const { return m_cluster.keys(); }
    const Cast& cast() const { return m_cluster.cast(); }

    // Prepares the cluster, waits until all nodes are up, names the keys and assigns the roles. Writes
    // nothing.
    void open(const Done& done);
    // REQUIRES: open() has succeeded; also for look().
    void run(const Statement& statement, const Done& done);
    void look(const std::function<void(const Sight&)>& done) { m_sights.look(done); }
    // Makes the present call fail as soon as none of its requests is under way.
    void interrupt();
    // Ends the load, heals, restarts, and deletes the keys. The remark of a failure says what is left.
    void cleanUp(const Done& done);

private:
    // True if the run is for slides, on a cluster of its own.
    bool isStaged() const;
    void act(const Statement& statement, const QStringList& nodes, const Done& done);
    void check(const Statement& statement, const QStringList& nodes, const Done& done);
    void stopLoad(const Done& done);
    void deleteKeys(const Done& done);
    QString keysLeftWords() const;

    ClusterPort& m_port;
    const Script m_script;
    const Runs m_runs;
    Retrier m_retrier;
    RunCluster m_cluster;
    WriteLoad m_load;
    FaultInjector m_injector;
    ScriptRequests m_requests;
    SightReader m_sights;
    qint64 m_writesBefore = 0; // acknowledged writes of the load when the present statement began
    Done m_preparing;          // waits for the port
};

} // namespace ringmaster::scenario
