// SPDX-License-Identifier: GPL-3.0-or-later
// Follows a cluster. Keeps a snapshot of its members, ring and statistics, and emits changed() when it
// differs. Asks one node and listens to its events; if that node fails, continues with another one.
//
// Each answer contains the addresses of all members, so the view continues even if all original nodes are
// gone. Lives on one thread.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QJsonObject>
#include <QObject>
#include <QUrl>

#include <memory>

namespace ringmaster {

class ClusterView : public QObject {
    Q_OBJECT
public:
    explicit ClusterView(QList<QUrl> seeds, QObject* parent = nullptr);
    ~ClusterView() override;

    // Adds addresses to try.
    void addSeeds(const QList<QUrl>& seeds);
    void start();
    // Asks nothing more until start(), and reports the cluster as not connected. reason: for people.
    void stop(const QString& reason);

    const ClusterSnapshot& snapshot() const;
    // The URLs of all members for a NodeClient, with answering members first.
    QList<QUrl> nodeUrls() const;
    // Asks now instead of waiting for the next event or poll.
    void refresh();

Q_SIGNALS:
    void changed(const ringmaster::ClusterSnapshot& snapshot);
    // An unchanged event of the stream; see resources/manual/clients/http-api.md.
    void eventReceived(const QJsonObject& event);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
