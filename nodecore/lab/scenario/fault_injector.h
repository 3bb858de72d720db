// SPDX-License-Identifier: GPL-3.0-or-later
// Breaks and heals the nodes and links of a run, and waits until the nodes have noticed. One thread;
// destroying it cancels its requests.
#pragma once

#include "nodecore/lab/scenario/run_cluster.h"

#include <QRandomGenerator>

namespace ringmaster::scenario {

class FaultInjector : public QObject {
public:
    // cluster and retrier: must outlive the object. seed: decides which node "any" is.
    FaultInjector(RunCluster& cluster, Retrier& retrier, quint32 seed)
        : m_cluster(cluster)
        , m_retrier(retrier)
        , m_random(seed)
    {}

    // Carries out a statement that breaks or heals something. nodes: the statement's, with roles filled.
    void apply(Verb verb, const QStringList& nodes, double number, const Done& done);
    void awaitNotice(const Done& done);
    // Delays the links, so that the same replicas answer first in every run.
    void spaceNodes(const Done& done);
    void settle(const Done& done);

private:
    void inject(Verb verb, const QStringList& nodes, double number, const Done& done);
    void injectAtRandom(Verb verb, const Done& done);
    void sendFaults(const Done& done);
    void kill(const QString& node, const Done& done);
    void bringBack(const QStringList& nodes, const Done& done);
    void checkNoticed(const QString& observer, const Done& done);
    void timePeers(const Done& done);

    RunCluster& m_cluster;
    Retrier& m_retrier;
    QRandomGenerator m_random;
    bool m_isNoticed = true; // the nodes have had their time to notice the latest fault
};

} // namespace ringmaster::scenario
