// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the change feed of one node with long polls. After an error it tries again from the same token, for
// as long as it lives. Its signals come from the event loop.
#pragma once

#include "nodecore/client/watch/feed_answer.h"

#include <QTimer>

namespace ringmaster {

class NodeWatch : public QObject {
    Q_OBJECT
public:
    struct Options {
        QUrl url;
        QString name; // answers of a node with another name are errors; empty: any node may answer
        QByteArray prefix;
        QString since; // a token, sinceOldest, or sinceNow, which holds only for the first request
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

private:
    void poll();
    ClientResult<ClientFeedPage> pageIn(const ClientResult<QJsonObject>& answer) const;
    void take(const ClientResult<QJsonObject>& answer);

    Options m_options;
    NodeClient m_client;
    QTimer m_pause;
    bool m_hasOutcome = false;
    std::optional<ClientError> m_error;
};

} // namespace ringmaster
