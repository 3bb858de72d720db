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
// Of the served commands that have subcommands. A test compares them with a node's answers.
constexpr QByteArrayView servedSubcommands =
    " client|getname client|id client|setinfo client|setname command|count command|info config|get "
    "memory|usage script|exists script|flush script|load ";
// Of replication, Sentinel, persistence and monitoring, which move to Ringmaster's own tools, of redis-cli,
// and of the import.
constexpr QByteArrayView operatorsCommands =
    " acl bgrewriteaof bgsave client|kill client|list client|pause client|unpause cluster command|docs "
    "config|resetstat config|rewrite debug failover httl lastsave latency memory|doctor memory|malloc-stats "
    "memory|purge memory|stats module monitor psync pubsub|numsub replconf replicaof restore-asking save "
    "script|kill shutdown slaveof slowlog sync ";

using InfoCounts = QMap<QByteArray, qint64>; // by name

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

// Each Sentinel subscribes to one channel, and publishes there every two seconds. A replica also gets what is
// published on its master. To change a server's role, a Sentinel sends a transaction that kills clients.
void removeSentinelsCalls(InfoCounts& calls, const InfoCounts& figures, qint64 sentinels)
{
    calls["exec"] -= std::min(calls.value("slaveof") + calls.value("replicaof"), calls.value("client|kill"));
    if (sentinels <= 0)
        return;
    constexpr qint64 spareSeconds = 10;
    if (calls.value("publish") / sentinels <= figures.value("uptime_in_seconds") + spareSeconds &&
        figures.value("pubsub_channels") <= 1 && figures.value("pubsub_patterns") == 0) {
        calls.remove("publish");
        calls.remove("subscribe");
    }
}

// calls: by names such as "get" and "client|id". A command that is lacking as a whole is named once.
QList<RedisServerFacts::Command> lackingAmong(const InfoCounts& calls)
{
    InfoCounts lacking;
    for (const auto& [name, count] : calls.asKeyValueRange()) {
        const QByteArray command = name.split('|').first();
        if (count <= 0 || isAmong(operatorsCommands, command) || isAmong(operatorsCommands, name))
            continue;
        if (!isAmong(servedCommands, command))
            lacking[command] += count;
        else if (name != command && !name.endsWith("|help") && !isAmong(servedSubcommands, name))
            lacking[QByteArray(name).replace('|', ' ')] += count;
    }
    QList<RedisServerFacts::Command> commands;
    for (const auto& [name, count] : lacking.asKeyValueRange())
        commands.append({name, count});
    std::ranges::stable_sort(commands, std::greater(), &RedisServerFacts::Command::calls);
    return commands;
}

} // namespace

QByteArrayList servedRedisCommands()
{
    return servedCommands.trimmed().toByteArray().split(' ');
}

RedisServerFacts RedisServerFacts::from(const QByteArray& info, qint64 sentinels)
{
    constexpr QByteArrayView commandPrefix = "cmdstat_";
    RedisServerFacts facts{.answersInfo = !info.isEmpty()};
    InfoCounts calls;
    InfoCounts figures;
    for (const QByteArray& line : info.split('\n')) {
        const QByteArray name = line.left(line.indexOf(':'));
        const QByteArray value = line.mid(name.size() + 1).trimmed();
        bool isDatabase = false;
        const int database = name.mid(2).toInt(&isDatabase);
        if (name == "run_id") {
            facts.runId = value;
        } else if (name == "master_link_status") {
            facts.isCutOffReplica = value != "up";
            facts.isReplica = true;
        } else if (name == "cluster_enabled") {
            facts.isShard = value == "1";
        } else if (name.startsWith("db") && isDatabase) {
            facts.keys[database] = countIn(value, "keys");
            facts.fieldTtls[database] =
                countIn(value, "subexpiry") + countIn(value, "keys_with_volatile_items");
        } else if (name.startsWith(commandPrefix)) {
            calls[name.mid(commandPrefix.size()).toLower()] = countIn(value, "calls");
        } else {
            figures[name] = value.toLongLong();
        }
    }
    removeSentinelsCalls(calls, figures, sentinels);
    facts.evictedKeys = figures.value("evicted_keys");
    facts.lackingCommands = lackingAmong(calls);
    facts.transactions = std::max<qint64>(calls.value("exec"), 0);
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
    if (transactions > 0)
        sentences.append(
            u"The server has run transactions (%1), and does not tell their keys. Ringmaster refuses a transaction on several keys, unless the nodes have --redis-multi key-by-key, which is not atomic."_s
                .arg(transactions));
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
