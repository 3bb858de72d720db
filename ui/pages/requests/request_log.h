// SPDX-License-Identifier: GPL-3.0-or-later
// The last requests of the whole cluster: asks all members for what they took or coordinated, again and
// again, and keeps the latest. GUI thread.
#pragma once

#include "ui/session/session.h"

#include <QObject>

namespace ringmaster {

class FailedTraces;

struct RequestRow {
    QString id;
    QString node; // that took it
    RequestTrace::Kind kind = RequestTrace::Kind::Get;
    QByteArray key;
    qint64 beganMs = 0;
    RequestTrace::Outcome outcome = RequestTrace::Outcome::UnderWay;
    double ms = 0;
    int needed = 0;
    QString error;
    friend bool operator==(const RequestRow&, const RequestRow&) = default;
};

// Of one id, the trace of the node that took the request: the one that took longer.
void addRequests(QList<RequestRow>& rows, const QList<ClientTrace>& traces);

class RequestLog : public QObject {
    Q_OBJECT
public:
    static constexpr qsizetype mostKept = 2000; // and older ones that have failed

    // session must outlive the log.
    explicit RequestLog(Session& session, QObject* parent = nullptr);

    void setLive(bool isLive);
    bool isLive() const { return m_next.isActive() || m_call; }
    const QList<RequestRow>& rows() const { return m_rows; } // the latest first

Q_SIGNALS:
    void changed(); // at most once a round

private:
    void ask();
    void take(const MemberAnswers<QList<ClientTrace>>& answers);

    Session& m_session;
    const FailedTraces& m_failed;
    QList<RequestRow> m_rows;
    QTimer m_next;
    std::unique_ptr<QObject> m_call; // of the present round; deleted: its answers are ignored
};

} // namespace ringmaster
