// SPDX-License-Identifier: GPL-3.0-or-later
// Shows, changes and tests the alerts of a cluster, for the window and ringctl. Callbacks behave like those
// of NodeClient. The context of a call must not outlive this object.
#pragma once

#include "nodecore/client/member_calls.h"
#include "nodecore/protocol/alerts/alert_status.h"

namespace ringmaster {

// Joins the answers of several members, because each knows only its own sending. The result has the newest
// settings, the node that sends now, the latest deliveries, and the problems of nodes that have something to
// send. REQUIRES: !statuses.isEmpty().
AlertStatus joinedAlertStatus(const QList<AlertStatus>& statuses);
// A sentence for each URL that was tested.
QStringList sentencesOf(const AlertTestResult& result);

class AlertClient {
public:
    // cluster must outlive this object.
    explicit AlertClient(NodeClient& cluster)
        : m_cluster(cluster)
    {}

    // Asks all reachable members; see joinedAlertStatus().
    void status(QObject* context, ClientCallback<AlertStatus> done);
    // The next two answer with the status of the one node that has stored the change.
    void change(const AlertChange& change, QObject* context, ClientCallback<AlertStatus> done);
    // time: 0 ends a silence.
    void silence(std::chrono::seconds time, QObject* context, ClientCallback<AlertStatus> done);
    // Lets the node that sends the alerts now send a test message and a heartbeat.
    void test(QObject* context, ClientCallback<AlertTestResult> done);

private:
    void askMembers(const MemberList& members, QObject* context, ClientCallback<AlertStatus> done);

    NodeClient& m_cluster;
    MemberClients m_members;
    bool m_reachesMembers = false; // at their own addresses
};

} // namespace ringmaster
