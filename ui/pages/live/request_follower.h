// SPDX-License-Identifier: GPL-3.0-or-later
// Fetches the traces of the requests that the picture shows: whole ones for the user's requests and for the
// selected key, and a few a second of all others. GUI thread.
#pragma once

#include "ui/session/session.h"
#include "ui/widgets/scene/scene_play.h"

#include <QDeadlineTimer>

#include <deque>

namespace ringmaster {

class RequestFollower : public QObject {
    Q_OBJECT
public:
    // session: must outlive the follower.
    explicit RequestFollower(Session& session);

    // Other traffic than the user's is followed only while the picture can be seen.
    void setWatched(bool isWatched) { m_isWatched = isWatched; }

Q_SIGNALS:
    void played(const ringmaster::ScenePlay& play);

private:
    void takeEvent(const QJsonObject& event);
    void sample(const QString& id, const QString& node);
    void follow(const QString& id, const QStringList& nodes, int attempt);
    void take(const QList<ClientTrace>& copies, int attempt);
    bool isKnown(const QString& id) const;

    Session& m_session;
    bool m_isWatched = false;
    std::deque<std::pair<QString, QString>> m_users; // ids of the user's latest requests, with their clients
    std::deque<QString> m_followed;                  // ids of the latest whole plays
    QDeadlineTimer m_nextSample;
    QDeadlineTimer m_userHasActed; // until then, other requests for the key are not drawn whole
    QDeadlineTimer m_nextReadOfKey;
    QDeadlineTimer m_nextWriteOfKey;
    int m_sampling = 0; // calls under way
};

} // namespace ringmaster
