// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the clusters that a person may want to open, and follows their state: those in folders of this
// machine, and those elsewhere that a window was attached to before.
//
// Nothing waits: folders are read on a thread of their own, nodes are asked over HTTP. A cluster whose nodes
// do not answer stays in the list. A closed cluster is asked with the login that its window has saved.
#pragma once

#include "ui/flows/clusters/known_cluster.h"
#include "ui/flows/clusters/local_clusters.h"
#include "ui/session/access/login_store.h"

#include <QFutureWatcher>
#include <QHash>
#include <QObject>
#include <QTimer>

#include <map>
#include <memory>

namespace ringmaster {

class NodeClient;

class ClusterFinder : public QObject {
    Q_OBJECT
public:
    explicit ClusterFinder(QObject* parent = nullptr);
    ~ClusterFinder() override;

    // Looks now, and then every few seconds until it is paused.
    void start();
    void pause();
    // Looks now; also reads the marks again.
    void refresh();

    // Local ones first, each kind with the most recent one first.
    const QList<KnownCluster>& clusters() const { return m_clusters; }
    // Null if there is none at this place. Valid until the next change.
    const KnownCluster* clusterAt(const QString& place) const;
    // True once the folders have been read.
    bool hasLooked() const { return m_hasLooked; }

Q_SIGNALS:
    void changed();

private:
    void takeLocal();
    void update(const QList<KnownCluster>& clusters);
    void ask(const KnownCluster& cluster);
    void signIn(const QString& place);
    void askForMembers(const QString& place);
    void takeRefusal(QString place);
    void askForRing(const QString& place, const ClusterSnapshot& members);
    void takeAnswer(QString place, const ClusterSnapshot& snapshot, const QString& problem);

    QTimer m_timer;
    QFutureWatcher<QList<LocalClusterFacts>> m_local;
    QList<KnownCluster> m_clusters;
    std::map<QString, std::unique_ptr<NodeClient>> m_asked; // by place; one request at a time for each
    struct Access {
        Login login;
        SharedCredentials credentials; // null: the cluster has refused them, and is not asked with them again
    };
    QHash<QString, Access> m_access; // by place, for closed clusters
    bool m_hasLooked = false;
};

} // namespace ringmaster
