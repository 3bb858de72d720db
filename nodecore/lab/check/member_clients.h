// SPDX-License-Identifier: GPL-3.0-or-later
// One NodeClient for each member, so that a request goes to the member that was chosen for it.
#pragma once

#include "nodecore/client/node_client.h"

#include <map>

namespace ringmaster::check {

class MemberClients {
public:
    explicit MemberClients(const ClusterSnapshot& cluster) { follow(cluster); }

    // Takes the members' present addresses.
    void follow(const ClusterSnapshot& cluster);
    // Valid as long as this object. If there is no such member, all calls fail.
    NodeClient& of(const QString& member);

private:
    std::map<QString, std::unique_ptr<NodeClient>> m_clients;
};

// Returns the addresses of the ring's reachable members.
QList<QUrl> reachableUrls(const ClusterSnapshot& cluster);

} // namespace ringmaster::check
