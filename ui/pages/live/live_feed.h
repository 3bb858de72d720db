// SPDX-License-Identifier: GPL-3.0-or-later
// Feeds a picture from the session: its facts become scenes, and the traces and events of all members become
// plays and marks. GUI thread.
#pragma once

#include "ui/pages/live/request_follower.h"
#include "ui/pages/live/transfer_cause.h"
#include "ui/widgets/ring/transfer_watch.h"
#include "ui/widgets/scene/scene_player.h"

namespace ringmaster {

class LiveFeed : public QObject {
    Q_OBJECT
public:
    // session and player: must outlive the feed.
    LiveFeed(Session& session, ScenePlayer& player);

    void setWatched(bool isWatched) { m_requests.setWatched(isWatched); }
    // See RingPicture::density.
    void setDensity(const QList<double>& density);

private:
    struct Homecoming {
        qint64 hints = 0;
        QStringList keepers;
        QDeadlineTimer isRecent;
    };

    void showFacts();
    void tellOfChanges(const ClusterScene& before);
    void followCause();
    void addStreams(ClusterScene& scene);
    void addCopies(QList<ShownNode>& nodes) const;
    QList<ShownClient> clients() const;
    void tellOfKey();
    void tellOfJoin(const QString& key, crdt::Type kind);
    void tellOfHints();
    void takeEvent(const QJsonObject& event);

    Session& m_session;
    ScenePlayer& m_player;
    RequestFollower m_requests;
    TransferWatch m_transfers;
    QList<double> m_density;
    ClusterScene m_latest;
    QList<ShownNode> m_shownNodes;
    QList<ShownClient> m_shownClients;
    QString m_keyNews;     // the last sentence about the selected key
    QString m_joiningKey;  // a merging value that has differed between the sides
    QString m_conflictKey; // the selected key, while it has several versions
    QString m_movedRanges; // the sentence about the latest change of the ring
    QDeadlineTimer m_rangesAreNews;
    TransferCause m_cause;
    bool m_wasCopying = false;
    bool m_awaitsProgress = false;           // the answer may name the cause
    QMap<QString, Homecoming> m_homecomings; // by the owner of the hints
};

} // namespace ringmaster
