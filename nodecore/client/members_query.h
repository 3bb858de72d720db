// SPDX-License-Identifier: GPL-3.0-or-later
// Asks one node after another for the cluster's members until one answers. If a node does not answer within
// `patience`, the next one is asked too, and the first answer counts. So a frozen node delays the answer only
// by `patience`, and a slow node is not mistaken for a failed cluster.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/io/httpclient/node_pool.h"

#include <QObject>
#include <QStringList>
#include <QTimer>

#include <chrono>

namespace ringmaster {

// Another cluster may have taken an address since it was remembered, but hardly two. Returns true if the
// members have two of these addresses.
bool hasTwoOf(const ClusterSnapshot& members, const QList<QUrl>& remembered);

class MembersQuery : public QObject {
    Q_OBJECT
public:
    static constexpr std::chrono::milliseconds patience{600};
    static constexpr std::chrono::milliseconds giveUp{3000};

    // pool: must outlive the query.
    MembersQuery(NodePool& pool, QList<QUrl> candidates, QObject* parent);
    // An answer at one of these addresses counts only if hasTwoOf() them and `named`.
    void setRemembered(QList<QUrl> remembered, QList<QUrl> named);
    // Call this once. Emits answered() or exhausted() from the event loop; the owner then deletes the query.
    void start();

Q_SIGNALS:
    void answered(const QUrl& node, const ringmaster::ClusterSnapshot& members);
    void exhausted(const QString& problem);

private:
    void askNext();
    void take(const QUrl& node, const NodeResult& result);
    void lost(const QUrl& node, const QString& why);

    NodePool& m_pool;
    QList<QUrl> m_candidates; // not asked yet
    QList<QUrl> m_remembered;
    QList<QUrl> m_named;
    QUrl m_lastAsked;
    int m_outstanding = 0;
    bool m_done = false;
    QStringList m_problems;
    QTimer m_patience;
};

} // namespace ringmaster
