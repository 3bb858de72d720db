// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/node_settings.h"

#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/admin/servers/record_json.h"
#include "nodecore/io/stream/address.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

const QStringList portServices{u"redis"_s, u"avro"_s};

// Returns why the option cannot be set; empty if it can.
QString objectionToSetting(const QString& name, JobKind kind)
{
    static const QRegularExpression optionName(u"\\A[a-z][a-z0-9-]{0,63}\\z"_s);
    static const QStringList managed =
        u"name data cluster http peer advertise advertise-http advertise-peer advertise-redis join discover "
        "tls-cert tls-key tls-ca config zone token-positions keep-settings check help version"_s.split(u' ');
    static const QStringList once = u"standby replace rejoin rebuild trust-copy first-start"_s.split(u' ');
    static const QMap<QString, QString> founding{
        {u"replicas"_s, u"Change it with \"ringctl cluster set\"."_s},
        {u"read-quorum"_s, u"Change it with \"ringctl cluster set\"."_s},
        {u"write-quorum"_s, u"Change it with \"ringctl cluster set\"."_s},
        {u"strict"_s, u"Change it with \"ringctl strict\"."_s},
        {u"index"_s, u"Change it with \"ringctl index\"."_s},
        {u"partitioner"_s, u"It cannot change."_s}};
    if (!optionName.match(name).hasMatch())
        return u"\"%1\" is not the name of an option, such as cache-mb."_s.arg(name.left(80));
    if (managed.contains(name))
        return u"The option %1 cannot be set: each node gets its own."_s.arg(name);
    if (once.contains(name))
        return u"The option %1 cannot be set: it is for one start of one node."_s.arg(name);
    if (kind != JobKind::Create && founding.contains(name))
        return u"The option %1 counts only when a cluster is founded. %2"_s.arg(name, founding.value(name));
    return {};
}

} // namespace

Result<void> checkSettings(const JobRequest& request)
{
    for (const QString& name : request.settings.keys() + request.unset) {
        if (const QString objection = objectionToSetting(name, request.kind); !objection.isEmpty())
            return failure(ErrorCode::Malformed, objection);
    }
    for (const auto& [name, value] : request.settings.asKeyValueRange()) {
        const int port = value.toInt();
        if (portServices.contains(name) && (port < 1 || port > lastPort - ClusterRecord::maxNodes))
            return failure(
                ErrorCode::Malformed,
                u"%1 takes a port, such as %1=6379. Each node listens on its own address."_s.arg(name));
        if (value.contains(QChar::Null) || request.unset.contains(name))
            return failure(ErrorCode::Malformed, u"The option %1 needs one value of text."_s.arg(name));
    }
    return {};
}

NodeSettings changedSettings(NodeSettings settings, const JobRequest& request)
{
    settings.insert(request.settings);
    for (const QString& name : request.unset)
        settings.remove(name);
    return settings;
}

int servicePortOf(const NodeRecord& node, const QString& service)
{
    return node.settings.contains(service) ? node.settings.value(service).toInt() + node.place : 0;
}

QList<int> portsOf(const NodeRecord& node)
{
    QList<int> ports{node.httpPort, node.peerPort};
    for (const QString& service : portServices)
        ports.append(servicePortOf(node, service));
    ports.removeAll(0);
    return ports;
}

QStringList argumentsOf(const ClusterRecord& record, const NodeRecord& node)
{
    const QString own = node.folder + u'/' + node.name;
    const auto at = [&node](int port) {
        return HostPort{node.address, static_cast<quint16>(port)}.toString();
    };
    NodeSettings options = node.settings;
    options.insert({{u"name"_s, node.name},
                    {u"cluster"_s, record.name},
                    {u"data"_s, own + u"/data"_s},
                    {u"http"_s, at(node.httpPort)},
                    {u"peer"_s, node.peerAddress()},
                    {u"tls-ca"_s, own + u"/tls/ca.crt"_s},
                    {u"tls-cert"_s, own + u"/tls/node.crt"_s},
                    {u"tls-key"_s, own + u"/tls/node.key"_s},
                    {u"keep-settings"_s, u"true"_s}});
    for (const QString& service : portServices) {
        if (const int port = servicePortOf(node, service); port != 0)
            options.insert(service, at(port));
    }
    if (!node.zone.isEmpty())
        options.insert(u"zone"_s, node.zone);
    // Only the first node of a new cluster has nobody to join, so a node that loses its data founds nothing.
    QStringList seeds;
    bool hasMembers = false;
    bool isEarlier = true;
    for (const NodeRecord& other : record.activeNodes()) {
        const bool isMember = other.phase == NodeRecord::Phase::Member || other.isRefilled;
        hasMembers = hasMembers || isMember;
        isEarlier = isEarlier && other.name != node.name;
        if (other.peerAddress() != node.peerAddress() && (isMember || isEarlier))
            seeds.append(other.peerAddress());
    }
    if (!seeds.isEmpty())
        options.insert(u"join"_s, seeds.join(u','));
    if (node.phase == NodeRecord::Phase::New && hasMembers && !node.isRefilled)
        options.insert(u"standby"_s, u"true"_s);
    if (node.phase == NodeRecord::Phase::New && !node.replaces.isEmpty() && !node.isRefilled) {
        options.insert(u"replace"_s, node.replaces);
        options.remove(u"tokens"_s);
    }
    QStringList arguments;
    for (const auto& [name, value] : std::as_const(options).asKeyValueRange())
        arguments.append(u"--%1=%2"_s.arg(name, value));
    return arguments;
}

QString generationOf(const NodeRecord& node)
{
    const QByteArray facts = node.build.toUtf8() + QJsonDocument(textMapJson(node.settings)).toJson();
    return QString::fromLatin1(QCryptographicHash::hash(facts, QCryptographicHash::Sha256).toHex().left(12));
}

} // namespace ringmaster
