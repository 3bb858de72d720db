// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/cluster_source.h"

namespace ringmaster {

NodeClient& ClusterSource::clientOf(const QString& member)
{
    QUrl url;
    for (const MemberSnapshot& each : snapshot().members) {
        if (each.name == member && (url.isEmpty() || each.state != MemberState::Removed))
            url = each.url();
    }
    std::unique_ptr<NodeClient>& client = m_clients[member];
    const QList<QUrl> nodes = url.isValid() ? QList<QUrl>{url} : QList<QUrl>();
    if (!client)
        client = std::make_unique<NodeClient>(nodes);
    else if (client->nodes() != nodes)
        client->setNodes(nodes);
    return *client;
}

void ClusterSource::setPaused(const QString& name, bool)
{
    Q_EMIT refused(tr("%1 runs elsewhere, so this window cannot pause it.").arg(name));
}

} // namespace ringmaster
