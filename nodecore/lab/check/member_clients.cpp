// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/member_clients.h"

namespace ringmaster::check {

void MemberClients::follow(const ClusterSnapshot& cluster)
{
    for (const MemberSnapshot& member : cluster.members)
        of(member.name).setNodes({member.url()});
}

NodeClient& MemberClients::of(const QString& member)
{
    std::unique_ptr<NodeClient>& client = m_clients[member];
    if (!client)
        client = std::make_unique<NodeClient>(QList<QUrl>());
    return *client;
}

QList<QUrl> reachableUrls(const ClusterSnapshot& cluster)
{
    QList<QUrl> urls;
    for (const MemberSnapshot& member : cluster.members) {
        if (member.reachable && member.tokens > 0 && !hasLeftRing(member))
            urls.append(member.url());
    }
    return urls;
}

} // namespace ringmaster::check
