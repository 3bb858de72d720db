// SPDX-License-Identifier: GPL-3.0-or-later
// Begins one planned change of the ring, follows it to its end, and undoes it on request. Asynchronous, on
// one thread. The nodes carry the change out, so deleting the driver does not end it. Do not delete the
// driver in a slot that one of its signals has called.
#pragma once

#include "nodecore/admin/changes/change_judge.h"
#include "nodecore/admin/changes/change_request.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/engine/membership/rules/force.h"

#include <QElapsedTimer>

namespace ringmaster {

// What the members reported at the latest poll.
struct ChangeStatus {
    ApiWord<MemberState> state; // of the member that changes; empty if it is unknown
    bool isUnderWay = false;    // some node reports the change
    qint64 incomingObjects = 0;
    std::optional<double> timeLeftMs; // of the slowest transfer
    QStringList unreachable;          // other members of the ring; the change waits if they must receive data
    QStringList full;                 // members that take no writes; the change waits for them likewise
};

class ChangeDriver : public QObject {
    Q_OBJECT
public:
    // cluster: reaches any node, and must outlive the driver. members: they include the node that changes.
    ChangeDriver(ChangeRequest change, NodeClient& cluster, MemberList members);

    // Call this once. Emits refused(); or begun(), then progressed() after each poll, and at last ended().
    void begin(ClientPlan plan, Force force);
    // A change that has not begun never begins. Of one that is under way, the cluster is asked for the
    // previous state until it agrees or the change is complete.
    void cancel();
    // Asks once for the previous state, also of a change that somebody else has begun.
    void askToUndo(ClientCallback<QJsonObject> done);

    const ChangeStatus& status() const { return m_status; }
    bool wasUnderWay() const { return m_judge.wasUnderWay(); } // a node has reported the change
    // Set if the request to begin got no answer. Only the polls then show whether the change has begun.
    const std::optional<ClientError>& lostAnswer() const { return m_lostAnswer; }

Q_SIGNALS:
    void refused(const ringmaster::ClientError& error); // nothing was changed
    void begun();
    void progressed();
    void undoAnswered(const QString& problem); // after cancel(); empty if the cluster has agreed
    void ended(ringmaster::ChangeEnd end);

private:
    void checkJoiner();
    void post(int retriesLeft);
    void poll();
    void askForStates(NodeClient& client, const QList<ClientProgress>& nodes);
    void take(const QList<ClientProgress>& nodes, const ClusterSnapshot& cluster);
    bool isRingReached(const QList<ClientProgress>& nodes, const ClusterSnapshot& cluster) const;
    void undoOnce();
    void askToUndoRemoval(MemberList candidates, const ClientCallback<QJsonObject>& done);

    ChangeRequest m_change;
    NodeClient& m_cluster;
    MemberList m_members;
    MemberClients m_clients;
    ClientPlan m_plan;
    Force m_force = Force::No;
    ChangeJudge m_judge;
    ChangeStatus m_status;
    QElapsedTimer m_sinceBegun;
    std::optional<ClientError> m_lostAnswer;
    bool m_isCancelled = false;
    bool m_isUndoing = false; // the cluster was asked to undo the change, and has not refused
};

} // namespace ringmaster
