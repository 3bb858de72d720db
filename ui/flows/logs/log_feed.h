// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the logs of a cluster's nodes wherever they run: in files of this machine, over ssh on managed
// servers, and through the HTTP API otherwise. GUI thread.
#pragma once

#include "ui/flows/logs/remote_log.h"
#include "ui/session/node_row.h"

#include <QDeadlineTimer>

namespace ringmaster {

// Returns the lines of `now` that follow those of `before`. Both are the last lines of one growing log.
QStringList linesAfter(const QStringList& before, const QStringList& now);

class LogFeed : public QObject {
    Q_OBJECT
public:
    // source: must outlive the feed.
    LogFeed(ClusterSource& source, QObject* parent);

    // Reads what these nodes have written since. Call it as often as the lines are wanted.
    void ask(const QList<NodeRow>& nodes);
    // Why the node has ended, or why its lines are missing; empty if nothing is wrong.
    QString problemOf(const NodeRow& node) const;
    // Why the user may not read logs; empty if nothing forbids it.
    QString refusal() const { return m_remote->refusal(); }

Q_SIGNALS:
    void received(const QList<ringmaster::LogRecord>& records); // the oldest first

private:
    struct OnServer {
        QStringList lines; // of the last answer
        qint64 lastMs = 0;
        QString problem;
        QDeadlineTimer next; // never expires while an answer is awaited
    };

    void askServer(const QString& node);

    ClusterSource& m_source;
    ClusterLog m_files;
    RemoteLog* m_remote;
    QHash<QString, OnServer> m_onServers; // by node
};

} // namespace ringmaster
