// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the change feed of one node with long polls. After an error it tries again from the same token, for
// as long as it lives or until nodeChanged(). Its signals come from the event loop.
#pragma once

#include "nodecore/client/watch/feed_answer.h"

#include <QTimer>

namespace ringmaster {

class NodeWatch : public QObject {
    Q_OBJECT
public:
    struct Options {
        QUrl url;
        QString name; // answers of a node with another name are errors; empty: see nodeChanged()
        QByteArray prefix;
        QString since; // a token, sinceOldest, or sinceNow, which holds only for the first request
        // With sinceNow: begin up to this many changes earlier. sinceNow then holds until the node answers.
        quint64 lookBack = 0;
    };
    explicit NodeWatch(Options options);

    void setUrl(const QUrl& url);
    // False until the first request has succeeded or failed.
    bool hasOutcome() const { return m_hasOutcome; }
    // The error of the last request; nothing if it has succeeded.
    const std::optional<ClientError>& error() const { return m_error; }

Q_SIGNALS:
    // Every answer; the page may have no changes.
    void pageCame(const ringmaster::ClientFeedPage& page);
    // Changes are missing. A page without changes follows, with the token from which the watch continues.
    void gapFound(const QString& message);
    // After the first request, and whenever requests begin to fail, fail differently, or succeed again.
    void outcomeChanged();
    // Only without a name in the options: another node has answered than before, as behind a load balancer.
    // The watch has ended.
    void nodeChanged(const ringmaster::ClientError& error);

private:
    void poll();
    ClientResult<ClientFeedPage> pageIn(const ClientResult<QJsonObject>& answer) const;
    bool stepBack(const ClientFeedPage& page, bool isGap);
    void take(const ClientResult<QJsonObject>& answer);
    std::chrono::milliseconds pauseAfter(const ClientFeedPage& page, bool isGap);

    Options m_options;
    NodeClient m_client;
    QTimer m_pause;
    QString m_answeringNode;
    std::chrono::milliseconds m_lastGapPause{0}; // 0 if there was no gap since the watch last caught up
    bool m_hasOutcome = false;
    std::optional<ClientError> m_error;
};

} // namespace ringmaster
