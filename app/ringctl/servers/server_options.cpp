// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/server_options.h"

#include "app/ringctl/cluster/local_options.h"
#include "nodecore/admin/launch/local/base_ports.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/base/typed_text.h"

#include <QFileInfo>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QStringList valuesOf(const Invocation& in, const QString& option)
{
    return in.isSet(option) ? in.options->values(option) : QStringList();
}

QString valueOf(const Invocation& in, const QString& option)
{
    return valuesOf(in, option).isEmpty() ? QString() : valuesOf(in, option).last();
}

// The record keeps the request, and a later command may run in another folder.
QString wholePath(const QString& path)
{
    return path.isEmpty() ? path : QFileInfo(path).absoluteFilePath();
}

QMap<QString, QString> addressesOf(const Invocation& in, const QString& option)
{
    QMap<QString, QString> addresses;
    for (const QString& address : typedList(valuesOf(in, option).join(u',')))
        addresses.insert(address.section(u'=', 0, 0), address.section(u'=', 1));
    return addresses;
}

Result<int> numberOf(const Invocation& in, const QString& option, int least, int most, int byDefault)
{
    return in.isSet(option) ? in.intValue(option, least, most) : byDefault;
}

} // namespace

QList<QCommandLineOption> placementOptions()
{
    return {
        {u"on"_s, u"The servers, named as for ssh and separated by commas."_s, u"SERVERS"_s},
        {u"per-server"_s, u"Nodes on each of these servers (default 1). A node uses one core."_s, u"N"_s},
        {u"zones"_s, u"Zones of these servers, in turn, such as A,B,C."_s, u"ZONES"_s},
        {u"address"_s,
         u"The address or DNS name of a server for clients and the others (default: the address that ssh reaches). May be repeated."_s,
         u"SERVER=IP"_s},
        {u"peer-address"_s,
         u"The address of a server for the other nodes, if they have a network of their own. May be repeated."_s,
         u"SERVER=IP"_s},
        {u"server-folder"_s,
         u"The cluster's folder on the servers (default ringmaster/NAME in the account's home)."_s,
         u"PLACE"_s},
        {u"base-port"_s,
         u"A server's HTTP ports are P+1, P+2, ...; each peer port is 1000 lower (default: as on the other servers)."_s,
         u"P"_s}};
}

QList<QCommandLineOption> programOptions()
{
    return {
        {u"bundle"_s,
         u"Upload this file of \"ringctl cluster bundle\", or a published bundle, to servers of its architecture. May be repeated."_s,
         u"FILE"_s},
        {u"programs"_s, u"Upload ringnode and ringctl of this folder (default: those beside ringctl)."_s,
         u"DIR"_s},
        {u"installed"_s, u"Upload nothing, and run this ringnode of the servers."_s, u"PROGRAM"_s}};
}

QCommandLineOption dryRunOption()
{
    return {u"dry-run"_s, u"Check, and show the plan, but change nothing."_s};
}

QList<QCommandLineOption> jobOptions()
{
    return {dryRunOption(), yesOption()};
}

QCommandLineOption setOption()
{
    return {u"set"_s,
            u"An option of ringnode for all nodes, such as cache-mb=256 or history=16. May be repeated."_s,
            u"OPTION=VALUE"_s};
}

QCommandLineOption clusterNameOption()
{
    return {u"name"_s, u"The name of the cluster on the servers (for a new one, by default: ringmaster)."_s,
            u"NAME"_s};
}

QCommandLineOption sshConfigOption()
{
    return {u"ssh-config"_s, u"ssh reads this file instead of ~/.ssh/config, also in later commands."_s,
            u"FILE"_s};
}

QCommandLineOption rollingForceOption()
{
    return {u"force"_s, u"Restart a node even if keys cannot be read or written meanwhile."_s};
}

NodeSettings settingsFrom(const Invocation& in)
{
    NodeSettings settings;
    for (const QString& setting : valuesOf(in, u"set"_s))
        settings.insert(setting.section(u'=', 0, 0),
                        setting.contains(u'=') ? setting.section(u'=', 1) : u"true"_s);
    return settings;
}

Result<JobRequest> requestFrom(const Invocation& in, JobKind kind)
{
    const Result<int> perServer = numberOf(in, u"per-server"_s, 1, ClusterRecord::maxNodes, 1);
    const Result<int> basePort = numberOf(in, u"base-port"_s, 0, highestBasePort, usualBasePort);
    if (!perServer || !basePort)
        return std::unexpected(perServer ? basePort.error() : perServer.error());
    JobRequest request{.kind = kind,
                       .cluster = valueOf(in, u"name"_s),
                       .servers = typedList(valuesOf(in, u"on"_s).join(u',')),
                       .nodesPerServer = *perServer,
                       .zones = typedList(valueOf(in, u"zones"_s)),
                       .serverFolder = valueOf(in, u"server-folder"_s),
                       .httpPort = *basePort + 1,
                       .peerPort = peerBasePortFor(*basePort) + 1,
                       .settings = settingsFrom(in),
                       .unset = valuesOf(in, u"unset"_s),
                       .programFolder = wholePath(valueOf(in, u"programs"_s)),
                       .installed = valueOf(in, u"installed"_s),
                       .authority = wholePath(valueOf(in, u"authority"_s)),
                       .sshConfig = wholePath(valueOf(in, u"ssh-config"_s)),
                       .isForced = in.isSet(u"force"_s)};
    request.addresses = addressesOf(in, u"address"_s);
    request.peerAddresses = addressesOf(in, u"peer-address"_s);
    for (const QString& bundle : valuesOf(in, u"bundle"_s))
        request.bundles.append(wholePath(bundle));
    return request;
}

QList<QCommandLineOption> storeRemedyOptions()
{
    return {{optionOf(StoreRemedy::Rejoin),
             u"NODE sets a damaged or refused store aside, and the other members refill it."_s},
            {optionOf(StoreRemedy::Rebuild),
             u"NODE keeps what it can read of a damaged store. Deleted values may return."_s},
            {optionOf(StoreRemedy::TrustCopy),
             u"NODE serves from an outdated store. Deleted values may return."_s}};
}

std::optional<Result<JobRequest>> rejoinRequestFrom(const Invocation& in)
{
    QList remedies{StoreRemedy::Rejoin, StoreRemedy::Rebuild, StoreRemedy::TrustCopy};
    remedies.removeIf([&in](StoreRemedy remedy) { return !in.isSet(optionOf(remedy)); });
    if (remedies.isEmpty())
        return std::nullopt;
    const QStringList nodes = typedList(in.arguments.value(0));
    if (remedies.size() > 1 || nodes.isEmpty() || in.isSet(u"on"_s) || in.isSet(u"set"_s))
        return failure(
            ErrorCode::Malformed,
            u"Give NODE, and only one of --rejoin, --rebuild and --trust-copy, without --on and --set."_s);
    return JobRequest{.kind = JobKind::Rejoin, .nodes = nodes, .storeRemedy = remedies.first()};
}

bool isOnServers(const Invocation& in)
{
    const Result<QString> folder = folderFrom(in);
    return folder && ClusterRecord::isIn(*folder);
}

} // namespace ringmaster::ctl
