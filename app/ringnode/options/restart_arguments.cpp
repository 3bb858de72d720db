// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/options/restart_arguments.h"

#include "nodecore/io/stream/address.h"

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

namespace {

// option: with its dashes. words: 1 for a flag, 2 for an option whose value is the next argument.
void overrideOption(QStringList& arguments, const QString& option, int words, const QString& value)
{
    if (const qsizetype at = arguments.indexOf(option); at >= 0)
        arguments.remove(at, std::min<qsizetype>(words, arguments.size() - at));
    const QString prefix = option + u'=';
    arguments.removeIf([&prefix](const QString& argument) { return argument.startsWith(prefix); });
    arguments.append(prefix + value);
}

QString withKeptPort(const QString& given, const QString& actual)
{
    const auto asked = HostPort::parse(given);
    const auto used = HostPort::parse(actual);
    return asked && used && asked->port == 0 ? HostPort{asked->host, used->port}.toString() : given;
}

void keepPort(QStringList& arguments, const QString& option, const QString& given, const QString& actual)
{
    if (const QString kept = withKeptPort(given, actual); kept != given)
        overrideOption(arguments, option, 2, kept);
}

} // namespace

QStringList restartArguments(QStringList arguments, const NodeOptions& options,
                             const ListeningAddresses& listening)
{
    keepPort(arguments, u"--http"_s, options.host.node.httpAddress, listening.http);
    keepPort(arguments, u"--peer"_s, options.host.node.peerAddress, listening.peer);
    keepPort(arguments, u"--avro"_s, options.host.avroAddress, listening.avro);
    keepPort(arguments, u"--redis"_s, options.host.redisAddress, listening.redis);
    if (options.rejoin)
        overrideOption(arguments, u"--rejoin"_s, 1, u"false"_s);
    if (options.rebuild)
        overrideOption(arguments, u"--rebuild"_s, 1, u"false"_s);
    if (options.host.node.trustsCopy)
        overrideOption(arguments, u"--trust-copy"_s, 1, u"false"_s);
    if (!options.host.node.keepsSettings)
        overrideOption(arguments, u"--keep-settings"_s, 1, u"true"_s);
    return arguments;
}

NodeHostOptions restartOptions(NodeHostOptions options, const ListeningAddresses& listening)
{
    options.node.httpAddress = withKeptPort(options.node.httpAddress, listening.http);
    options.node.peerAddress = withKeptPort(options.node.peerAddress, listening.peer);
    options.avroAddress = withKeptPort(options.avroAddress, listening.avro);
    options.redisAddress = withKeptPort(options.redisAddress, listening.redis);
    options.node.trustsCopy = options.node.isFirstStart = false;
    options.node.keepsSettings = true;
    return options;
}

} // namespace ringmaster::cli
