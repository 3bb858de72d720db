// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the logs of members that run elsewhere, through GET /api/v1/log. GUI thread.
#pragma once

#include "ui/flows/logs/cluster_log.h"
#include "ui/session/cluster_source.h"

#include <QHash>

namespace ringmaster {

struct RemoteLogPage {
    QList<LogRecord> records; // the oldest first; a warning stands for lines that the node no longer keeps
    QString nextCursor;
};

// Reads the untrusted answer of a node. The error says what is wrong with the answer.
std::expected<RemoteLogPage, QString> remoteLogPageFrom(const QJsonObject& answer, const QString& node);

class RemoteLog : public QObject {
    Q_OBJECT
public:
    // source: must outlive the log.
    RemoteLog(ClusterSource& source, QObject* parent);

    // Asks these members for their new lines, a few at a time. Skips a member that has not answered the
    // previous call yet.
    void ask(const QStringList& members);
    // Why the member's last answer gave no lines; empty if it succeeded.
    QString problemOf(const QString& member) const { return m_readers.value(member).problem; }
    // Why the user may not read logs; empty if nothing forbids it. No member is asked until the user or the
    // role changes.
    QString refusal() const { return m_refusal; }

Q_SIGNALS:
    void received(const QList<ringmaster::LogRecord>& records); // of one member, the oldest first

private:
    struct Reader {
        QString cursor;
        QString problem;
        bool isAwaited = false; // queued or asked
    };

    void askNext();
    void take(const QString& member, const ClientResult<QJsonObject>& answer);

    ClusterSource& m_source;
    QHash<QString, Reader> m_readers; // by member
    QStringList m_queue;
    QString m_refusal;
    int m_inFlight = 0;
};

} // namespace ringmaster
