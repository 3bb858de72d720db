// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_services.h"

#include "nodecore/admin/launch/local/pid_file.h"
#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/io/os/process_table.h"

#include <QDir>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView redisOption("--redis");
constexpr QLatin1StringView changeLogOption("--change-log");

QString valueAfter(const QStringList& arguments, QLatin1StringView option)
{
    const qsizetype at = arguments.indexOf(option);
    return at < 0 ? QString() : arguments.value(at + 1);
}

// An empty value removes the option.
void setValueAfter(QStringList& arguments, QLatin1StringView option, const QString& value)
{
    if (const qsizetype at = arguments.indexOf(option); at >= 0)
        arguments.remove(at, std::min<qsizetype>(2, arguments.size() - at));
    if (!value.isEmpty())
        arguments << option << value;
}

QString logSizeOrEmpty(const QString& size)
{
    return size == u"0" ? QString() : size;
}

std::optional<NodeServices> servicesOfProcessIn(const QDir& nodeFolder)
{
    const auto pidFile = PidFile::read(nodeFolder.filePath(u"node.pid"_s));
    if (!pidFile || !isRunning(pidFile->process))
        return std::nullopt;
    const QStringList arguments = argumentsOfProcess(pidFile->process.pid);
    return arguments.isEmpty() ? std::nullopt : std::optional(servicesIn(arguments));
}

} // namespace

NodeServices servicesIn(const QStringList& arguments)
{
    return {.redisAddress = valueAfter(arguments, redisOption),
            .changeLog = logSizeOrEmpty(valueAfter(arguments, changeLogOption))};
}

QStringList withServices(QStringList arguments, const NodeServices& services)
{
    setValueAfter(arguments, redisOption, services.redisAddress);
    setValueAfter(arguments, changeLogOption, services.changeLog);
    return arguments;
}

Result<ClusterFile> withRedisPorts(ClusterFile file)
{
    QList<int> taken = file.ports(); // those of stopped nodes seem free
    for (ClusterFile::Node& node : file.nodes) {
        if (!node.redis.isEmpty())
            continue;
        // The node on port 8101 gets 6379, where libraries look by default.
        const int usual = node.http.section(u':', -1).toInt() - (8101 - 6379);
        const int port =
            freePortFrom(file.basePort != 0 && usual > 1024 ? usual : freePorts(1).value(0, lastPort), taken);
        if (port == 0)
            return failure(
                ErrorCode::Unavailable,
                u"This machine has no free Redis port for %1. Nothing was changed."_s.arg(node.name));
        taken << port;
        node.redis = u"127.0.0.1:%1"_s.arg(port);
    }
    return file;
}

Result<void> changeServices(const QString& folder, const ServicesRequest& request)
{
    const auto stored = ClusterFile::read(folder);
    if (!stored)
        return tl::make_unexpected(stored.error());
    if (!*stored)
        return failure(ErrorCode::Absent, u"There is no cluster in %1."_s.arg(folder));
    ClusterFile file = **stored;
    if (request.changeLog)
        setValueAfter(file.arguments, changeLogOption, logSizeOrEmpty(*request.changeLog));
    if (request.hasRedis == true)
        return withRedisPorts(file).and_then([&](const ClusterFile& next) { return next.write(folder); });
    if (request.hasRedis == false) {
        for (ClusterFile::Node& node : file.nodes)
            node.redis.clear();
    }
    return file.write(folder);
}

QList<NodeServicesState> servicesOfCluster(const QString& folder)
{
    const ClusterFile file = ClusterFile::read(folder).value_or(std::nullopt).value_or(ClusterFile());
    const QString changeLog = servicesIn(file.arguments).changeLog;
    QList<NodeServicesState> states;
    for (const ClusterFile::Node& node : file.nodes) {
        if (!node.isDone)
            states.append({.node = node.name,
                           .wanted = {.redisAddress = node.redis, .changeLog = changeLog},
                           .running = servicesOfProcessIn(QDir(folder).filePath(node.name))});
    }
    return states;
}

QStringList nodesToRestart(const QList<NodeServicesState>& nodes)
{
    QStringList names;
    for (const NodeServicesState& state : nodes) {
        if (state.needsRestart())
            names.append(state.node);
    }
    return names;
}

QString redisCliLine(const QString& address)
{
    return u"redis-cli -p "_s + address.section(u':', -1);
}

} // namespace ringmaster
