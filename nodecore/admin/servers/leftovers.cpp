// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/leftovers.h"

#include "nodecore/admin/servers/certificate_rules.h"

namespace ringmaster {

QStringList serversWithLeftovers(const ClusterRecord& record)
{
    QStringList servers;
    for (const NodeRecord& place : record.nodes + record.formerPlaces) {
        if (place.isLeftBehind && !servers.contains(place.server))
            servers.append(place.server);
    }
    return servers;
}

bool isInUseAgain(const ClusterRecord& record, const ServerFindings& found, const NodeRecord& place)
{
    const QByteArray key = keyDigestOf(found.processOf(place.name, record.id).certificate);
    return record.node(place.name)->server == place.server ||
           (!key.isEmpty() && key != keyDigestOf(place.certificate));
}

QMap<QString, QStringList> runningLeftovers(const ClusterRecord& record,
                                            const QMap<QString, ServerFindings>& found)
{
    QMap<QString, QStringList> running;
    for (const NodeRecord& place : record.nodes + record.formerPlaces) {
        const ServerFindings server = found.value(place.server);
        if (!place.isLeftBehind || !server.processOf(place.name, record.id).isAlive())
            continue;
        if (place.phase == NodeRecord::Phase::Retired || !isInUseAgain(record, server, place))
            running[place.server].append(place.name);
    }
    return running;
}

} // namespace ringmaster
