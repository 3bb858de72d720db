// SPDX-License-Identifier: GPL-3.0-or-later
// What the INFO of a Redis server says about a move away from it. Pure.
#pragma once

#include <QByteArrayList>
#include <QMap>
#include <QStringList>

namespace ringmaster {

struct RedisServerFacts {
    struct Command {
        QByteArray name;
        qint64 calls = 0;
    };

    QByteArray runId = {};            // changes with each start
    bool isShard = false;             // of a Redis Cluster
    bool isCutOffReplica = false;     // its link with its master is down
    qint64 evictedKeys = 0;           // since its start
    QMap<int, qint64> keys = {};      // by database
    QMap<int, qint64> fieldTtls = {}; // hashes with them, by database
    bool answersInfo = false;
    bool isReplica = false;
    QList<Command> lackingCommands = {}; // that applications have sent; the most frequent first
    qint64 transactions = 0;             // of applications

    // info: the reply to INFO ALL; empty if the server has refused that.
    // sentinels: how many watch the server.
    static RedisServerFacts from(const QByteArray& info, qint64 sentinels = 0);
    // Sentences about what an import of this database does not bring along.
    QStringList warningsFor(int database) const;
};

// The commands that the Redis port of a node serves for applications, sorted and in lower case.
QByteArrayList servedRedisCommands();

} // namespace ringmaster
