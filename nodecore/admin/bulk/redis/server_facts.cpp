// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/server_facts.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Each name stands between spaces. A test compares the first list with the node's table.
constexpr QByteArrayView servedCommands =
    " append auth client command config dbsize decr decrby del discard echo eval evalsha exec exists "
    "expire expireat expiretime flushall flushdb get getdel getex getrange getset hdel hello hexists hget "
    "hgetall hincrby hincrbyfloat hkeys hlen hmget hmset hrandfield hscan hset hsetnx hstrlen hvals incr "
    "incrby incrbyfloat info keys memory mget mset multi persist pexpire pexpireat pexpiretime ping "
    "psetex pttl quit readonly readwrite ring.get ring.placement ring.set role sadd scan scard script "
    "select sentinel set setex setnx setrange sismember smembers smismember spop srandmember srem sscan "
    "strlen time touch ttl type unlink unwatch watch ";
// Of replication, persistence and monitoring, which move to Ringmaster's own tools, and of the import.
constexpr QByteArrayView operatorsCommands =
    " acl bgrewriteaof bgsave cluster debug failover httl lastsave latency module monitor psync replconf "
    "replicaof save shutdown slaveof slowlog sync ";

bool isAmong(QByteArrayView names, QByteArrayView name)
{
    return names.contains(QByteArray(' ' + name.toByteArray() + ' '));
}

// fields: such as "keys=3,expires=1".
qint64 countIn(const QByteArray& fields, const QByteArray& name)
{
    for (const QByteArray& field : fields.split(',')) {
        if (field.startsWith(name + '='))
            return field.mid(name.size() + 1).toLongLong();
    }
    return 0;
}

} // namespace

QByteArrayList servedRedisCommands()
{
    return servedCommands.trimmed().toByteArray().split(' ');
}

RedisServerFacts RedisServerFacts::from(const QByteArray& info)
{
    constexpr QByteArrayView commandPrefix = "cmdstat_";
    RedisServerFacts facts{.answersInfo = !info.isEmpty()};
    QMap<QByteArray, qint64> lacking;
    for (const QByteArray& line : info.split('\n')) {
        const QByteArray name = line.left(line.indexOf(':'));
        const QByteArray value = line.mid(name.size() + 1).trimmed();
        bool isDatabase = false;
        const int database = name.mid(2).toInt(&isDatabase);
        if (name == "run_id") {
            facts.runId = value;
        } else if (name == "master_link_status") {
            facts.isCutOffReplica = value != "up";
        } else if (name == "evicted_keys") {
            facts.evictedKeys = value.toLongLong();
        } else if (name == "cluster_enabled") {
            facts.isShard = value == "1";
        } else if (name.startsWith("db") && isDatabase) {
            facts.keys[database] = countIn(value, "keys");
            facts.fieldTtls[database] =
                countIn(value, "subexpiry") + countIn(value, "keys_with_volatile_items");
        } else if (name.startsWith(commandPrefix)) {
            const QByteArray command = name.mid(commandPrefix.size()).split('|').first().toLower();
            if (!isAmong(servedCommands, command) && !isAmong(operatorsCommands, command))
                lacking[command] += countIn(value, "calls");
        }
    }
    for (auto command = lacking.cbegin(); command != lacking.cend(); ++command) {
        if (command.value() > 0)
            facts.lackingCommands.append({command.key(), command.value()});
    }
    std::ranges::stable_sort(facts.lackingCommands, std::greater(), &Command::calls);
    return facts;
}

QStringList RedisServerFacts::warningsFor(int database) const
{
    QStringList sentences;
    QStringList commands;
    for (const auto& [name, calls] : lackingCommands)
        commands.append(u"%1 (%2)"_s.arg(QString::fromUtf8(name.toUpper()), QString::number(calls)));
    if (!commands.isEmpty())
        sentences.append(
            u"Since its start, the server has run commands that Ringmaster lacks (with the number of calls): %1."_s
                .arg(commands.join(u", "_s)));
    if (!answersInfo)
        sentences.append(
            u"The server does not answer INFO, so its commands and its other databases are unknown."_s);
    if (isCutOffReplica)
        sentences.append(u"The server is a replica that has lost its master, so its data may be old."_s);
    if (isShard)
        sentences.append(u"The server is one shard of a Redis Cluster. Import from each of its masters."_s);
    QStringList others;
    for (auto other = keys.cbegin(); other != keys.cend(); ++other) {
        if (other.key() != database && other.value() > 0)
            others.append(u"/%1"_s.arg(other.key()));
    }
    if (!others.isEmpty())
        sentences.append(
            u"The server has keys in other databases. To bring them, end the address with %1."_s.arg(
                others.join(u" or "_s)));
    return sentences;
}

} // namespace ringmaster
