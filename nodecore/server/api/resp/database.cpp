// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/database.h"

#include "nodecore/engine/node/services.h"

namespace ringmaster {

bool hasRespDatabases(const ClusterSight& cluster)
{
    return cluster.settings().redisDatabases.isOn();
}

RespKeyspace::RespKeyspace(const ClusterSight& cluster, int database)
    : m_prefix(prefixOfDatabase(database))
    , m_isDatabaseZero(database == 0 && hasRespDatabases(cluster))
{}

bool RespKeyspace::contains(const QByteArray& storedKey) const
{
    return m_isDatabaseZero ? databaseOf(storedKey) == 0 : storedKey.startsWith(m_prefix);
}

} // namespace ringmaster
