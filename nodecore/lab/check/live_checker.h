// SPDX-License-Identifier: GPL-3.0-or-later
// Checks a running cluster: sends the requests of a Workload through all members, and removes its keys at the
// end. One object is one run, which begins when the event loop runs. Lives on one thread.
//
// Destroying it before finished() leaves keys below prefix() in the cluster.
#pragma once

#include "nodecore/client/member_calls.h"
#include "nodecore/lab/check/scratch_keys.h"
#include "nodecore/lab/check/strict_workload.h"
#include "nodecore/lab/check/workload.h"

#include <QElapsedTimer>
#include <QTimer>

namespace ringmaster::check {

// Returns the kind that a run can check: `wanted`, unless the cluster has no keys of that kind.
KeyKind checkableKind(const ClusterSnapshot& cluster, KeyKind wanted);
// Returns what the keys of such a run begin with.
QByteArray checkPrefix(const ClusterSnapshot& cluster, KeyKind wanted);

class LiveChecker : public QObject {
    Q_OBJECT
public:
    enum class State { Checking, Stopping, Finished };
    static constexpr double defaultRate = 200;

    // rate: operations per second of all clients together, at most. REQUIRES: replicasIn(cluster) > 0.
    LiveChecker(const ClusterSnapshot& cluster, double rate, KeyKind wanted = KeyKind::Ordinary,
                QObject* parent = nullptr);

    KeyKind kind() const { return m_strict ? KeyKind::Strict : KeyKind::Ordinary; }
    // Null in a run on ordinary keys.
    StrictWorkload* strictWorkload() const { return m_strict.get(); }

    // Call this whenever the cluster has changed.
    void follow(const ClusterSnapshot& cluster);
    // Makes the final reads and removes the keys; then emits finished(). A violation also stops the run.
    void stop();

    State state() const { return m_state; }
    const Counts& counts() const { return m_strict ? m_strict->counts() : m_workload.counts(); }
    const std::optional<Witness>& witness() const { return m_witness; }
    // From the start until stop().
    std::chrono::milliseconds duration() const;
    const QByteArray& prefix() const { return m_scratch.prefix(); }
    // After finished(): true if the removal has failed. Keys that only unreachable nodes hold are not
    // noticed.
    bool mayHaveLeftKeys() const { return m_mayHaveLeftKeys; }

Q_SIGNALS:
    void finished();

private:
    MonoTime now() const { return {Duration(m_clock.nsecsElapsed())}; }
    void proceed();
    bool mayBegin();
    QString pickNode();
    void send(int client, const QString& node, const Request& request);
    void sendStrict(int client, const QString& node);
    void noteAnswer(int client, const QString& node, const ClientResult<ClientValue>& result);
    void askForViews();
    void cleanUp();

    ScratchKeys m_scratch;
    Workload m_workload;
    std::unique_ptr<StrictWorkload> m_strict; // makes the requests instead of m_workload
    MemberClients m_members;
    QStringList m_ringMembers;
    QHash<QString, MonoTime> m_avoidedUntil; // members that did not answer this program
    Duration m_interval;                     // between two requests
    MonoTime m_nextDue;
    QElapsedTimer m_clock;
    QTimer m_tick;
    std::array<bool, Workload::clients> m_isBusy = {};
    State m_state = State::Checking;
    std::optional<MonoTime> m_stoppedAt;
    qsizetype m_viewsAwaited = 0;
    QList<ClusterSnapshot> m_views;
    std::optional<Witness> m_witness;
    bool m_mayHaveLeftKeys = false;
};

} // namespace ringmaster::check
