// SPDX-License-Identifier: GPL-3.0-or-later
// The connection adds the prefix of its database to a command's keys, so rights, handlers and the engine see
// only stored keys.
#pragma once

#include "nodecore/protocol/redis_database.h"

namespace ringmaster {

class ClusterSight;

bool hasRespDatabases(const ClusterSight& cluster);

// The stored keys that a listing or a flush covers; by default, all.
class RespKeyspace {
public:
    RespKeyspace() = default;
    RespKeyspace(const ClusterSight& cluster, int database);

    const QByteArray& prefix() const { return m_prefix; }
    bool contains(const QByteArray& storedKey) const;
    // The key as the client knows it. REQUIRES: contains(storedKey).
    QByteArrayView nameOf(const QByteArray& storedKey) const
    {
        return QByteArrayView(storedKey).sliced(m_prefix.size());
    }

private:
    QByteArray m_prefix;
    bool m_isDatabaseZero = false; // and there are others
};

} // namespace ringmaster
