// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/cluster_file.h"

#include "nodecore/base/json_document.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/io/files/durable_file.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>
#include <QUrl>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxFileBytes = 1024 * 1024;

// The name becomes a folder name, so only harmless characters are allowed.
bool isSafeName(const QString& name)
{
    static const QString allowed = u"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"_s;
    const bool known = std::all_of(name.begin(), name.end(), [](QChar c) { return allowed.contains(c); });
    return known && !name.isEmpty() && name.size() <= Member::maxNameBytes && !name.startsWith(u'.');
}

bool isAddress(const QString& address)
{
    const QUrl url(u"http://"_s + address, QUrl::StrictMode);
    return url.isValid() && !url.host().isEmpty() && url.port() > 0 && url.authority() == address;
}

std::optional<ClusterFile> parse(const QJsonObject& object)
{
    ClusterFile file;
    file.cluster = object.value("cluster"_L1).toString();
    file.basePort = object.value("base_port"_L1).toInt(-1);
    file.peerBasePort = object.value("peer_base_port"_L1).toInt(-1);
    for (const QJsonValue& argument : object.value("arguments"_L1).toArray()) {
        if (!argument.isString())
            return std::nullopt;
        file.arguments.append(argument.toString());
    }
    file.avroBasePort = object.value("avro_base_port"_L1).toInt();
    for (const QJsonValue& zone : object.value("zones"_L1).toArray())
        file.zones.append(zone.toString());
    file.hasServed = object.value("has_served"_L1).toBool(true);
    QSet<QString> names;
    const QJsonArray nodes = object.value("nodes"_L1).toArray();
    for (const QJsonValue& value : nodes) {
        const QJsonObject node = value.toObject();
        file.nodes.append({node.value("name"_L1).toString(), node.value("http"_L1).toString(),
                           node.value("peer"_L1).toString(), node.value("removed"_L1).toBool(),
                           node.value("redis"_L1).toString()});
        const ClusterFile::Node& last = file.nodes.last();
        if (!isSafeName(last.name) || names.contains(last.name) || !isAddress(last.http) ||
            !isAddress(last.peer) || (!last.redis.isEmpty() && !isAddress(last.redis)))
            return std::nullopt;
        names.insert(last.name);
    }
    const bool sound = !file.cluster.isEmpty() && file.basePort >= 0 && file.peerBasePort >= 0 &&
                       file.avroBasePort >= 0 && !nodes.isEmpty() && nodes.size() <= ClusterFile::maxNodes;
    return sound ? std::optional(file) : std::nullopt;
}

bool saysReplication(const QString& argument)
{
    return argument == "--replicas"_L1 || argument == "--read-quorum"_L1 || argument == "--write-quorum"_L1;
}

// Removes the options with their values; each has exactly one.
QStringList withoutReplication(const QStringList& arguments)
{
    QStringList others;
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        if (saysReplication(arguments.at(i)))
            ++i;
        else
            others.append(arguments.at(i));
    }
    return others;
}

ReplicationWish wishIn(const QStringList& arguments)
{
    const auto value = [&arguments](const QString& name) {
        const qsizetype at = arguments.indexOf(name);
        return at < 0 ? std::nullopt : std::optional(arguments.value(at + 1).toInt());
    };
    return {value(u"--replicas"_s), value(u"--read-quorum"_s), value(u"--write-quorum"_s)};
}

} // namespace

bool ClusterFile::updateReplication(const Replication& replication)
{
    ReplicationWish given = wishIn(arguments);
    if (chosenArguments() != arguments) // N grows by itself
        given.replicas = defaultReplicasOf(replication.replicas);
    if (changed({}, given) == replication)
        return false;
    ReplicationWish wish{replication.replicas, {}, {}};
    if (changed({}, wish) != replication)
        wish = {replication.replicas, replication.readQuorum, replication.writeQuorum};
    arguments = optionsOf(wish).split(u' ') + withoutReplication(arguments);
    return true;
}

QStringList ClusterFile::chosenArguments() const
{
    QStringList chosen = arguments;
    if (const qsizetype at = chosen.indexOf("--replicas"_L1); at >= 0 && chosen.value(at + 1) == autoReplicas)
        chosen.remove(at, 2);
    return chosen;
}

QString ClusterFile::avroAddress(qsizetype index) const
{
    return avroBasePort == 0 ? QString() : u"127.0.0.1:%1"_s.arg(avroBasePort + index + 1);
}

QString ClusterFile::zone(qsizetype index) const
{
    return zones.isEmpty() ? QString() : zones.at(index % zones.size());
}

QList<int> ClusterFile::ports() const
{
    QList<int> all;
    for (const Node& node : nodes) {
        for (const QString& address : {node.http, node.peer, node.redis}) {
            if (!address.isEmpty())
                all << address.section(u':', -1).toInt();
        }
    }
    return all;
}

QString ClusterFile::pathIn(const QString& folder)
{
    return QDir(folder).filePath(u"cluster.json"_s);
}

Result<std::optional<ClusterFile>> ClusterFile::read(const QString& folder)
{
    const QString path = pathIn(folder);
    QFile file(path);
    if (!file.exists())
        return std::nullopt;
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorCode::Unavailable, u"%1 cannot be read: %2."_s.arg(path, file.errorString()));
    const QJsonObject object = documentFrom(file.read(maxFileBytes)).object();
    if (object.value("program"_L1).toString() != "ringmaster"_L1)
        return failure(ErrorCode::Foreign,
                       u"%1 does not belong to Ringmaster, or is damaged. Nothing was changed. Choose "
                       "another folder, or move the file away."_s.arg(path));
    if (object.contains("authority"_L1))
        return failure(
            ErrorCode::Foreign,
            u"%1 holds a cluster on servers, and this needs a cluster on this machine. Nothing was changed."_s
                .arg(folder));
    if (object.value("format"_L1).toInt() > format)
        return failure(
            ErrorCode::Newer,
            u"%1 was written by a newer version of Ringmaster (format %2; this version reads up to "
            "%3). Nothing was changed. Use the newer version."_s.arg(path)
                .arg(object.value("format"_L1).toInt())
                .arg(format));
    auto parsed = parse(object);
    if (!parsed)
        return failure(
            ErrorCode::Damaged,
            u"%1 is damaged: its nodes or addresses are invalid. Nothing was changed, and the nodes' data "
            "is kept. Repair the file or restore a copy."_s.arg(path));
    return parsed;
}

Result<void> ClusterFile::write(const QString& folder) const
{
    QJsonArray list;
    for (const Node& node : nodes) {
        QJsonObject entry{{u"name"_s, node.name}, {u"http"_s, node.http}, {u"peer"_s, node.peer}};
        if (node.isDone)
            entry.insert(u"removed"_s, true);
        if (!node.redis.isEmpty())
            entry.insert(u"redis"_s, node.redis);
        list.append(entry);
    }
    QJsonObject object{{u"format"_s, format},
                       {u"program"_s, u"ringmaster"_s},
                       {u"cluster"_s, cluster},
                       {u"base_port"_s, basePort},
                       {u"peer_base_port"_s, peerBasePort},
                       {u"arguments"_s, QJsonArray::fromStringList(arguments)},
                       {u"has_served"_s, hasServed},
                       {u"nodes"_s, list}};
    if (avroBasePort > 0)
        object.insert(u"avro_base_port"_s, avroBasePort);
    if (!zones.isEmpty())
        object.insert(u"zones"_s, QJsonArray::fromStringList(zones));
    return writeDurably(pathIn(folder), QJsonDocument(object).toJson(), Readers::OwnerOnly);
}

} // namespace ringmaster
