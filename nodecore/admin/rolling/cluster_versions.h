// SPDX-License-Identifier: GPL-3.0-or-later
// The versions of a cluster's members, as GET /api/v1/cluster/versions reports them. Plain values.
#pragma once

#include "nodecore/client/client_json.h"

namespace ringmaster {

struct ClusterVersions {
    struct Member {
        QString name;
        QString program;
        // The peer protocols that the member accepts; 0 while it is unreachable.
        int oldestProtocol = 0;
        int newestProtocol = 0;
        int linkProtocol = 0; // of its link with the node that answered; 0: no link
    };
    QString process; // of the node that answered; another one after each start
    int inUse = 0;
    QString cannotFinalize; // why not; empty if nothing prevents it
    QList<Member> members;  // by name, without former members

    const Member* member(const QString& name) const; // null if there is none
    int newestProtocol() const;                      // of any member
    // True if all members are reachable and accept only the newest protocol.
    bool isFinalized() const;
};

Parsed<ClusterVersions> versionsFrom(const QJsonObject& object);

} // namespace ringmaster
