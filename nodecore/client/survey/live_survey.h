// SPDX-License-Identifier: GPL-3.0-or-later
// Follows a cluster through all its members, and keeps one snapshot of their merged reports; see
// ReportMerger. Ring and settings are those of one member on the largest side.
//
// Each answer contains the addresses of all members, so the survey continues even if all original nodes are
// gone. One address is enough: a member that this program cannot reach is shown as the others report it.
// Lives on one thread.
#pragma once

#include "nodecore/client/snapshot_builder.h"
#include "nodecore/client/survey/report_merger.h"
#include "nodecore/io/httpclient/node_pool.h"

#include <QElapsedTimer>
#include <QJsonObject>
#include <QObject>
#include <QTimer>

#include <map>
#include <memory>

namespace ringmaster {

class MemberFollower;
class MembersQuery;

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
    void setRemembered(const QList<QUrl>& addresses) { m_remembered = addresses; }
    void start();
    // Asks nothing more until start(), and reports the cluster as not connected. reason: for people.
    void stop(const QString& reason);

    const ClusterSnapshot& snapshot() const { return m_snapshot; }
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
    SurveyTime now() const { return SurveyTime(m_clock.elapsed()); }
    bool isOn() const { return m_turns.isActive(); }
    MemberFollower* followerOf(const QString& member) const;
    QUrl urlOf(const MemberSnapshot& member) const;
    bool answers(const QString& member) const;
    bool anyAnswers() const;
    void turn();
    void search();
    void takeFound(const QUrl& node, const ClusterSnapshot& view);
    void endSearch();
    MemberFollower& follow(const QString& member, const QUrl& url);
    void followMembers();
    void chooseBase(const QStringList& among);
    ClusterSnapshot merged();
    bool isFirstLookIncomplete() const;
    void update();
    void fetchRing();
    void publish(ClusterSnapshot next);

    QList<QUrl> m_seeds;
    QList<QUrl> m_remembered;
    ClusterSnapshot m_snapshot;
    QElapsedTimer m_clock;
    QTimer m_turns;
    QTimer m_soon;
    NodePool m_pool;
    std::unique_ptr<MembersQuery> m_query;
    std::map<QString, std::unique_ptr<MemberFollower>> m_followers;
    QString m_base; // the member whose view is in m_builder
    SnapshotBuilder m_builder;
    ReportMerger m_merger;
    QList<QUrl> m_addresses;
    SurveyTime m_searchedAt = longAgo;
    SurveyTime m_foundAt = longAgo;
    SurveyTime m_ringAskedAt = longAgo;
    SurveyTime m_updatedAt = longAgo;
    SurveyTime m_publishedAt = longAgo;
    QUrl m_ringAskedOf; // empty: no request is running
    bool m_areFiguresDue = false;
};

} // namespace ringmaster
