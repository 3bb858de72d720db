// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the findings of the cluster current, as this node's side of the network sees them.
//
// The first reachable member asks all members for their reports, and the others copy its list. So a round
// costs two requests for each member. The rounds use HTTP, and need neither a quorum nor a disk. On the
// node's thread; no request for a key waits for a round.
#pragma once

#include "nodecore/engine/membership/table/member.h"
#include "nodecore/protocol/health/diagnosis.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <functional>
#include <vector>

namespace ringmaster {

class ClusterSight;
class MemberRequests;
class NodeReporter;

class HealthMonitor : public QObject {
    Q_OBJECT
public:
    static constexpr std::chrono::seconds interval{5};

    // All must outlive the monitor, and must call nothing back after its end.
    HealthMonitor(const ClusterSight& cluster, NodeReporter& reporter, MemberRequests& requests);

    void start();
    // Calls `then` when health() is at most a second old. That takes a few seconds if members do not answer.
    void refresh(std::function<void()> then);

    // Without a time before the first round has ended.
    const ClusterHealth& health() const { return m_health; }
    // True if no earlier member has given this node its list. One node on each side of a split leads.
    bool leads() const { return m_leads; }
    // Of the last round that this node has led; see the free function.
    bool speaksForCluster() const { return m_speaksForCluster; }
    // Takes findings from before this node's start, so that those that still hold keep their start.
    void remember(const QList<Finding>& earlier) { m_remembered = earlier; }

Q_SIGNALS:
    // After each round.
    void checked();

private:
    void beginRound();
    void follow(std::vector<Member> earlier);
    void gather();
    void take(quint64 round, const std::function<void()>& change);
    void endGathering();
    void endRound(ClusterHealth health, bool leads);

    const ClusterSight& m_cluster;
    NodeReporter& m_reporter;
    MemberRequests& m_requests;
    ClusterHealth m_health;
    bool m_leads = false;
    bool m_speaksForCluster = false;
    QList<Finding> m_remembered;
    QTimer m_rounds;
    QElapsedTimer m_sinceRound;

    // Of the running round.
    bool m_isRunning = false;
    quint64 m_round = 0; // answers to an earlier one are dropped
    std::vector<std::function<void()>> m_waiting;
    HealthSnapshot m_snapshot;
    int m_awaited = 0;
    QTimer m_deadline;
};

} // namespace ringmaster
