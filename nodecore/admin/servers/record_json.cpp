// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/record_json.h"

#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/admin/servers/ssh/ssh.h"
#include "nodecore/engine/membership/table/member.h"

#include <QHostAddress>
#include <QJsonArray>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// In the order of NodeRecord::Phase.
const QStringList phaseWords{u"new"_s, u"member"_s, u"retired"_s};

QJsonObject nodeRecordJson(const NodeRecord& node)
{
    return {{u"name"_s, node.name},
            {u"phase"_s, phaseWords.at(static_cast<int>(node.phase))},
            {u"server"_s, node.server},
            {u"folder"_s, node.folder},
            {u"address"_s, node.address},
            {u"http_port"_s, node.httpPort},
            {u"peer_port"_s, node.peerPort},
            {u"place"_s, node.place},
            {u"zone"_s, node.zone},
            {u"replaces"_s, node.replaces},
            {u"build"_s, node.build},
            {u"previous_build"_s, node.previousBuild},
            {u"settings"_s, textMapJson(node.settings)},
            {u"left_behind"_s, node.isLeftBehind},
            {u"certificate"_s, node.certificate},
            {u"peer_address"_s, node.peerHost},
            {u"refilled"_s, node.isRefilled}};
}

std::optional<NodeRecord> nodeRecordFrom(const QJsonObject& object)
{
    const auto text = [&object](const char* name) {
        return object.value(QLatin1StringView(name)).toString();
    };
    const qsizetype phase = phaseWords.indexOf(text("phase"));
    if (phase < 0)
        return std::nullopt;
    const NodeRecord node{.name = text("name"),
                          .phase = static_cast<NodeRecord::Phase>(phase),
                          .server = text("server"),
                          .folder = text("folder"),
                          .address = text("address"),
                          .httpPort = object.value("http_port"_L1).toInt(),
                          .peerPort = object.value("peer_port"_L1).toInt(),
                          .place = object.value("place"_L1).toInt(),
                          .zone = text("zone"),
                          .replaces = text("replaces"),
                          .build = text("build"),
                          .previousBuild = text("previous_build"),
                          .settings = textMapFrom(object.value("settings"_L1)),
                          .isLeftBehind = object.value("left_behind"_L1).toBool(),
                          .certificate = text("certificate"),
                          .peerHost = text("peer_address"),
                          .isRefilled = object.value("refilled"_L1).toBool()};
    const auto isPort = [](int port) { return port > 0 && port <= lastPort; };
    const bool isValid = isFolderName(node.name) && checkServer(node.server) &&
                         node.folder.startsWith(u'/') && node.folder.size() > 1 &&
                         !QHostAddress(node.address).isNull() &&
                         (node.peerHost.isEmpty() || !QHostAddress(node.peerHost).isNull()) &&
                         isPort(node.httpPort) && isPort(node.peerPort) && isFolderName(node.build) &&
                         (node.previousBuild.isEmpty() || isFolderName(node.previousBuild));
    return isValid ? std::optional(node) : std::nullopt;
}

// A program that knows only the oldest format drops the fields that it does not know when it saves. So it
// must refuse a record in which they count, and may go on with any other.
int formatOf(const ClusterRecord& record)
{
    const BackupSchedule backup = record.backup.value_or(BackupSchedule());
    const JobRequest job = record.unfinished.value_or(JobRequest());
    const bool ofNodes = std::ranges::any_of(record.activeNodes(), [](const NodeRecord& node) {
        return node.isRefilled || !node.peerHost.isEmpty();
    });
    const bool ofPlaces = std::ranges::any_of(record.formerPlaces, &NodeRecord::isLeftBehind);
    const bool ofBackups = backup.servers.size() > 1 || !backup.handTo.isEmpty();
    const bool ofJob = job.rebuilds || job.backup || job.nodes.size() > 1 || !job.peerAddresses.isEmpty();
    return ofNodes || ofPlaces || ofBackups || ofJob ? ClusterRecord::newestFormat
                                                     : ClusterRecord::oldestFormat;
}

} // namespace

QJsonObject recordJson(const ClusterRecord& record)
{
    QJsonArray nodes;
    for (const NodeRecord& node : record.nodes)
        nodes.append(nodeRecordJson(node));
    QJsonObject object{{u"program"_s, u"ringmaster"_s},
                       {u"format"_s, formatOf(record)},
                       {u"id"_s, record.id},
                       {u"cluster"_s, record.name},
                       {u"revision"_s, record.revision},
                       {u"authority"_s, record.authority},
                       {u"settings"_s, textMapJson(record.settings)},
                       {u"server_folder"_s, record.serverFolder},
                       {u"nodes"_s, nodes}};
    QJsonArray formerPlaces;
    for (const NodeRecord& node : record.formerPlaces)
        formerPlaces.append(nodeRecordJson(node));
    if (!formerPlaces.isEmpty())
        object.insert(u"former_places"_s, formerPlaces);
    if (record.backup)
        object.insert(u"backup"_s, scheduleJson(*record.backup));
    if (record.unfinished)
        object.insert(u"unfinished"_s, toJson(*record.unfinished));
    return object;
}

std::optional<ClusterRecord> recordFrom(const QJsonObject& object)
{
    ClusterRecord record;
    record.id = object.value("id"_L1).toString();
    record.name = object.value("cluster"_L1).toString();
    record.revision = object.value("revision"_L1).toInteger();
    record.authority = object.value("authority"_L1).toString();
    record.settings = textMapFrom(object.value("settings"_L1));
    record.serverFolder = object.value("server_folder"_L1).toString();
    record.backup = scheduleFrom(object.value("backup"_L1));
    record.unfinished = jobRequestFrom(object.value("unfinished"_L1).toObject());
    for (const auto& value : object.value("nodes"_L1).toArray()) {
        const std::optional<NodeRecord> node = nodeRecordFrom(value.toObject());
        if (!node || record.node(node->name) != nullptr)
            return std::nullopt;
        record.nodes.append(*node);
    }
    for (const auto& value : object.value("former_places"_L1).toArray()) {
        const std::optional<NodeRecord> node = nodeRecordFrom(value.toObject());
        if (!node || record.node(node->name) == nullptr)
            return std::nullopt;
        record.formerPlaces.append(*node);
    }
    const qsizetype active = record.activeNodes().size();
    const bool isValid = isFolderName(record.id) && isValidNodeName(record.name) && active > 0 &&
                         active <= ClusterRecord::maxNodes;
    return isValid ? std::optional(record) : std::nullopt;
}

QJsonObject textMapJson(const QMap<QString, QString>& map)
{
    QJsonObject object;
    for (const auto& [name, value] : map.asKeyValueRange())
        object.insert(name, value);
    return object;
}

QMap<QString, QString> textMapFrom(const QJsonValue& value)
{
    QMap<QString, QString> map;
    const QJsonObject object = value.toObject();
    for (auto entry = object.begin(); entry != object.end(); ++entry)
        map.insert(entry.key(), entry.value().toString());
    return map;
}

bool isFolderName(const QString& name)
{
    return isValidNodeName(name) && !name.startsWith(u'.') && !name.startsWith(u'-');
}

} // namespace ringmaster
