// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes at a steady rate through all running nodes, and keeps the score of what these clients get.
// Once a second it reads the new writes back, and all keys after a change in the cluster.
//
// The keys have a prefix of their own, and are removed when the traffic ends. Each value also expires by
// itself, in case the window is killed or a node is away then. GUI thread.
#pragma once

#include "ui/flows/samples/write_ledger.h"
#include "ui/session/session.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QTime>

namespace ringmaster {

// Since the traffic was last started. The reads that check the writes are not counted.
struct TrafficScore {
    static constexpr qsizetype secondsKept = 60;
    struct Second {
        int answered = 0;
        int failed = 0;
        QStringList faults = {}; // that began in it
    };

    WriteCounts writes;
    qint64 failed = 0;
    double longestWaitMs = 0;
    QList<Second> seconds; // the present one last
};

struct FailedRequest {
    qint64 number = 0;
    QTime at;
    QByteArray key;   // empty if the request could not be sent
    QByteArray value; // empty for a read
    QString node;
    QString why;
    QString trace; // its id; empty if no node has answered
    WriteLedger::Fate fate = WriteLedger::Fate::Unknown;
};

class Traffic : public QObject {
    Q_OBJECT
public:
    static constexpr int keyCount = WriteLedger::leastKeys;
    static constexpr int usualRate = 20;
    static constexpr qsizetype mostFailuresKept = 500;

    // session: must outlive the traffic.
    explicit Traffic(Session& session);

    const QByteArray& prefix() const { return m_prefix; }
    int rate() const { return m_rate; }
    // perSecond: 0 ends the traffic, reads its last writes back and removes its keys.
    void setRate(int perSecond);
    // Nothing is being sent or removed.
    bool isIdle() const { return m_phase == Phase::Idle && !m_remover; }
    const TrafficScore& score() const { return m_score; }
    // Also those of earlier runs; the latest first.
    const QList<FailedRequest>& failures() const { return m_failures; }

Q_SIGNALS:
    void changed(); // rate() or isIdle()
    void scored();  // score() or failures(); about once a second
    void said(const QString& message);

private:
    enum class Phase { Idle, Running, LastRequests, LastReads };

    void beat();
    void send(const QString& node);
    void noteFailure(FailedRequest request);
    void endRequest(FailedRequest request, const ClientResult<ClientValue>& result, double waitedMs);
    void endSecond();
    void followCluster();
    void readBack();
    void readBackThrough(const QString& node, const QList<WriteLedger::Write>& writes);
    void windDown();
    void endRemoval();

    Session& m_session;
    const QByteArray m_prefix;
    WriteLedger m_ledger;
    TrafficScore m_score;
    QList<FailedRequest> m_failures;
    QStringList m_faults;   // the present ones, in words
    QString m_clusterState; // changes whenever a write may have vanished or returned
    Phase m_phase = Phase::Idle;
    int m_rate = 0;
    int m_inFlight = 0;
    int m_readsBack = 0; // batches under way
    qint64 m_turns = 0;
    double m_due = 0; // requests
    QElapsedTimer m_sinceBeat;
    QDeadlineTimer m_clockFaultEnds; // until then, a missing value may have expired early
    QTimer m_beat;
    QTimer m_second;
    Retries m_retries{std::chrono::seconds(2)};
    std::unique_ptr<KeyRemover> m_remover;
    bool m_areKeysLeft = false;
    QString m_refusal; // why the user may not send these requests
};

} // namespace ringmaster
