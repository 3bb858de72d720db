// SPDX-License-Identifier: GPL-3.0-or-later
// Follows a cluster through all its members, and keeps one snapshot of their merged reports; see
// ReportMerger. Ring and settings are those of one member on the largest side.
//
// Each answer contains the addresses of all members, so the survey continues even if all original nodes are
// gone. One address is enough: a member that this program cannot reach is shown as the others report it.
// Lives on one thread.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QJsonObject>
#include <QObject>

#include <memory>

namespace ringmaster {

class LiveSurvey : public QObject {
    Q_OBJECT
public:
    // Each report lists all members, so the work grows with the square of their number. Of a cluster with
    // more members than mostFollowed, only a sample is followed.
    static constexpr int mostFollowed = 64;
    static constexpr int sampleSize = 8;

    explicit LiveSurvey(QList<QUrl> seeds, QObject* parent = nullptr);
    ~LiveSurvey() override;

    // Adds addresses to try.
    void addSeeds(const QList<QUrl>& seeds);
    // Addresses that members once had. They are tried last, until the cluster is found: see hasTwoOf().
    void setRemembered(const QList<QUrl>& addresses);
    void start();
    // Asks nothing more until start(), and reports the cluster as not connected. reason: for people.
    void stop(const QString& reason);

    const ClusterSnapshot& snapshot() const;
    // The URLs for a NodeClient, of the members that answer if there are any. In a split, only those of the
    // largest side.
    QList<QUrl> nodeUrls() const;
    // Where this program reaches the member. Invalid if there is no such member, or if another node answers
    // there.
    QUrl urlOf(const QString& member) const;

    // Asks this member now, because its process has changed.
    void refresh(const QString& member);
    // Drops what the member has said, because its process has ended or is frozen. Updates the snapshot.
    void forget(const QString& member);

Q_SIGNALS:
    // Emitted at once for a change of state, and at most twice a second for figures.
    void changed(const ringmaster::ClusterSnapshot& snapshot);
    // An event of any member, with its name as "node"; see resources/manual/clients/http-api.md.
    void eventReceived(const QJsonObject& event);
    // The addresses of all members have changed. Emitted before a new address is asked.
    void addressesChanged(const QList<QUrl>& urls);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
