// SPDX-License-Identifier: GPL-3.0-or-later
// A database of Redis is a prefix: the key "cart" of database 1 is stored as "redis-db/1/cart". Database 0
// has all other keys, under their own names. The connection adds the prefix to a command's keys, so rights,
// handlers and the engine see only stored keys.
#pragma once

#include <QByteArray>

namespace ringmaster {

class ClusterSight;

inline constexpr int respDatabaseCount = 16;

QByteArray prefixOfDatabase(int database);
int databaseOf(const QByteArray& storedKey);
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
