// SPDX-License-Identifier: GPL-3.0-or-later
// INFO, with those fields of Redis for which the node has a true value.
#include "nodecore/base/build.h"
#include "nodecore/io/os/this_process.h"
#include "nodecore/io/stream/client_port.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/key_census.h"
#include "nodecore/server/api/resp/shared.h"

#include <QCoreApplication>
#include <QSysInfo>
#include <QVariant>

#include <algorithm>
#include <chrono>
#include <span>
#include <sys/resource.h>
#include <utility>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

struct InfoField {
    QByteArray name;
    QVariant value;
};
using InfoFields = std::vector<InfoField>;

QByteArray infoSection(QByteArrayView title, const InfoFields& fields)
{
    QByteArray text = "# " + title.toByteArray() + "\r\n";
    for (const auto& [name, value] : fields)
        text += name + ':' + value.toByteArray() + "\r\n";
    return text;
}

rusage usageOfProcess()
{
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    return usage;
}

InfoFields infoOnServer(const RespCall& call)
{
    const Duration uptime = call.ports.node.stats().uptime;
    return {{"redis_version", redisVersion.toByteArray()},
            {"ringmaster_version", releaseVersion()},
            {"redis_mode", call.session.isToSentinel == true ? u"sentinel"_s : u"standalone"_s},
            {"os", u"Linux %1 %2"_s.arg(QSysInfo::kernelVersion(), QSysInfo::currentCpuArchitecture())},
            {"arch_bits", int{QSysInfo::WordSize}},
            {"process_id", QCoreApplication::applicationPid()},
            {"run_id", call.shared->runId},
            {"tcp_port", call.shared->port->serverPort()},
            {"uptime_in_seconds", qint64{uptime / std::chrono::seconds(1)}},
            {"uptime_in_days", qint64{uptime / std::chrono::days(1)}}};
}

InfoFields infoOnRingmaster(const RespCall& call)
{
    const NodeHealth& node = call.ports.node;
    return {{"cluster", node.config().cluster},
            {"node", node.config().name},
            {"serving", node.isServing() ? 1 : 0}};
}

InfoFields infoOnClients(const RespCall& call)
{
    const ClientPort& port = *call.shared->port;
    return {{"connected_clients", quint64{port.connectionCount()}},
            {"maxclients", port.limits().maxConnections},
            {"blocked_clients", 0}};
}

// The keys are on the disk, so no limit of memory evicts them.
InfoFields infoOnMemory(const RespCall& /*call*/)
{
    constexpr qint64 kibi = 1024;
    const auto forPeople = [](qint64 bytes) {
        return u"%1M"_s.arg(static_cast<double>(bytes) / (kibi * kibi), 0, 'f', 2);
    };
    const qint64 used = residentBytes();
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-union-access): glibc declares the field so
    const qint64 peak = std::max<qint64>(used, usageOfProcess().ru_maxrss * kibi);
    return {{"used_memory", used},
            {"used_memory_human", forPeople(used)},
            {"used_memory_rss", used},
            {"used_memory_rss_human", forPeople(used)},
            {"used_memory_peak", peak},
            {"used_memory_peak_human", forPeople(peak)},
            {"maxmemory", 0},
            {"maxmemory_human", u"0B"_s},
            {"maxmemory_policy", u"noeviction"_s}};
}

InfoFields infoOnPersistence(const RespCall& /*call*/)
{
    return {{"loading", 0}, {"rdb_bgsave_in_progress", 0}, {"aof_rewrite_in_progress", 0}};
}

InfoFields infoOnStats(const RespCall& call)
{
    const RespShared& shared = *call.shared;
    return {{"total_connections_received", shared.connectionsSoFar},
            {"total_commands_processed", shared.commandsSoFar},
            {"rejected_connections", shared.port->refusedCount()},
            {"expired_keys", call.ports.node.stats().expiry.deleted},
            {"evicted_keys", 0},
            {"keyspace_hits", shared.lookups->hits},
            {"keyspace_misses", shared.lookups->misses}};
}

InfoFields infoOnReplication(const RespCall& /*call*/)
{
    return {{"role", u"master"_s}, {"connected_slaves", 0}};
}

InfoFields infoOnProcessor(const RespCall& /*call*/)
{
    const auto seconds = [](const timeval& time) {
        return u"%1.%2"_s.arg(time.tv_sec).arg(time.tv_usec, 6, 10, QChar(u'0'));
    };
    const rusage usage = usageOfProcess();
    return {{"used_cpu_sys", seconds(usage.ru_stime)}, {"used_cpu_user", seconds(usage.ru_utime)}};
}

InfoFields infoOnRedisCluster(const RespCall& /*call*/)
{
    return {{"cluster_enabled", 0}};
}

InfoFields infoOnKeys(const KeyspaceFigures& figures)
{
    InfoFields fields;
    for (size_t database = 0; database < figures.size(); ++database) {
        const DatabaseFigures& each = figures.at(database);
        if (database == 0 || each.keys > 0)
            fields.push_back(
                {"db" + QByteArray::number(database),
                 u"keys=%1,expires=%2,avg_ttl=%3"_s.arg(each.keys).arg(each.expires).arg(each.averageTtl)});
    }
    return fields;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): the type of all handlers
void answerInfo(RespCall call)
{
    static constexpr std::pair<QByteArrayView, InfoFields (*)(const RespCall&)> sections[] = {
        {"Server", infoOnServer},           {"Ringmaster", infoOnRingmaster},
        {"Clients", infoOnClients},         {"Memory", infoOnMemory},
        {"Persistence", infoOnPersistence}, {"Stats", infoOnStats},
        {"Replication", infoOnReplication}, {"CPU", infoOnProcessor},
        {"Cluster", infoOnRedisCluster}};
    const auto names = [&call](QByteArrayView section) {
        return std::ranges::any_of(std::span(call.words).subspan(1), [section](const QByteArray& word) {
            return word.compare(section, Qt::CaseInsensitive) == 0;
        });
    };
    const bool wantsAll = call.words.size() == 1 || names("default") || names("all") || names("everything");
    QByteArrayList parts;
    for (const auto& [title, fieldsOf] : sections) {
        if (wantsAll || names(title))
            parts.append(infoSection(title, fieldsOf(call)));
    }
    const auto finish = [version = call.session.version, done = call.done](const QByteArrayList& all) {
        RespWriter reply(version);
        reply.string(all.join("\r\n"));
        done(reply.take());
    };
    const KeySampler::Done withKeys = [parts, finish](const KeyspaceFigures& figures) {
        finish(parts + QByteArrayList{infoSection("Keyspace", infoOnKeys(figures))});
    };
    if (names("keyspace"))
        estimateKeys(call, withKeys);
    else if (wantsAll)
        call.shared->sampler.estimate(withKeys);
    else
        finish(parts);
}

} // namespace

std::vector<RespCommandSpec> respInfoCommands()
{
    return {plainCommand("info", -1, answerInfo, Permission::Read).alone()};
}

} // namespace ringmaster
