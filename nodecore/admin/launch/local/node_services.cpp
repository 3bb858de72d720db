// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_services.h"

#include "nodecore/admin/launch/local/ports.h"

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

Result<ClusterFile> withRedisPorts(ClusterFile file, int first)
{
    QList<int> taken = file.ports(); // those of stopped nodes seem free
    for (ClusterFile::Node& node : file.nodes) {
        if (!node.redis.isEmpty())
            continue;
        // The node on port 8101 gets the default port.
        const int usual = node.http.section(u':', -1).toInt() - (8101 - defaultRedisPort);
        const int any = file.basePort != 0 && usual > 1024 ? usual : freePorts(1).value(0, lastPort);
        const int port = freePortFrom(first != 0 ? first : any, taken);
        if (port == 0)
            return failure(
                ErrorCode::Unavailable,
                u"This machine has no free Redis port for %1. Nothing was changed."_s.arg(node.name));
        taken << port;
        node.redis = u"127.0.0.1:%1"_s.arg(port);
    }
    return file;
}

QString redisCliLine(const QString& address)
{
    return u"redis-cli -p "_s + address.section(u':', -1);
}

} // namespace ringmaster
