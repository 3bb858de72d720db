// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/cluster_record.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/admin/servers/record_json.h"
#include "nodecore/base/json_document.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/io/tls/certificate.h"

#include <QFile>
#include <QJsonDocument>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxRecordBytes = 4 * 1024 * 1024;

QByteArray recordBytesIn(const QString& folder)
{
    QFile file(ClusterFile::pathIn(folder));
    return file.open(QIODevice::ReadOnly) ? file.read(maxRecordBytes) : QByteArray();
}

} // namespace

QUrl NodeRecord::url() const
{
    return QUrl(u"https://"_s + HostPort{address, static_cast<quint16>(httpPort)}.toString());
}

QString NodeRecord::peerAddress() const
{
    return HostPort{peerHost.isEmpty() ? address : peerHost, static_cast<quint16>(peerPort)}.toString();
}

QString NodeRecord::redisAddress() const
{
    const int port = servicePortOf(*this, u"redis"_s);
    return port == 0 ? QString() : HostPort{address, static_cast<quint16>(port)}.toString();
}

QDateTime NodeRecord::certificateExpires() const
{
    return certificatesIn(certificate.toUtf8()).value(0).expires;
}

const NodeRecord* ClusterRecord::node(const QString& nodeName) const
{
    const auto found = std::ranges::find(nodes, nodeName, &NodeRecord::name);
    return found == nodes.end() ? nullptr : &*found;
}

NodeRecord* ClusterRecord::node(const QString& nodeName)
{
    const auto found = std::ranges::find(nodes, nodeName, &NodeRecord::name);
    return found == nodes.end() ? nullptr : &*found;
}

Error ClusterRecord::noSuchNode(const QString& nodeName) const
{
    QStringList all;
    for (const NodeRecord& each : activeNodes())
        all.append(u"%1 on %2"_s.arg(each.name, each.server));
    return {ErrorCode::Absent, u"%1 has no node \"%2\". It has %3."_s.arg(name, nodeName, all.join(u", "_s))};
}

QList<NodeRecord> ClusterRecord::activeNodes() const
{
    QList<NodeRecord> active = nodes;
    active.removeIf([](const NodeRecord& each) { return each.phase == NodeRecord::Phase::Retired; });
    return active;
}

QList<NodeRecord> ClusterRecord::nodesOn(const QString& server) const
{
    QList<NodeRecord> there = activeNodes();
    there.removeIf([&server](const NodeRecord& each) { return each.server != server; });
    return there;
}

QStringList ClusterRecord::servers() const
{
    QStringList names;
    for (const NodeRecord& each : activeNodes())
        names.append(each.server);
    names.removeDuplicates();
    return names;
}

QList<QUrl> ClusterRecord::urls() const
{
    QList<QUrl> all;
    for (const NodeRecord& each : activeNodes())
        all.append(each.url());
    return all;
}

bool ClusterRecord::isOn(const NodeRecord& each, const QString& server) const
{
    return each.server == server || sshNameOf(each.server) == server;
}

QString ClusterRecord::nextNodeName() const
{
    int last = 0;
    for (const NodeRecord& each : nodes)
        last = std::max(last, each.name.mid(1).toInt());
    return u"n%1"_s.arg(last + 1);
}

bool ClusterRecord::isIn(const QString& folder)
{
    const QJsonObject object = documentFrom(recordBytesIn(folder)).object();
    return object.value("program"_L1) == "ringmaster"_L1 && object.contains("authority"_L1);
}

Result<ClusterRecord> ClusterRecord::read(const QString& folder)
{
    const QString path = ClusterFile::pathIn(folder);
    if (!QFile::exists(path))
        return failure(ErrorCode::Absent, u"There is no cluster in %1."_s.arg(folder));
    const QByteArray bytes = recordBytesIn(folder);
    return fromCopy(bytes, path).transform([&bytes](ClusterRecord record) {
        const QJsonValue here = documentFrom(bytes).object().value("here"_L1);
        record.sharedRevision = here["shared_revision"_L1].toInteger();
        record.sshConfig = here["ssh_config"_L1].toString();
        record.aliases = textMapFrom(here["aliases"_L1]);
        return record;
    });
}

Result<void> ClusterRecord::write(const QString& folder) const
{
    QJsonObject object = recordJson(*this);
    object.insert(u"here"_s, QJsonObject{{u"shared_revision"_s, sharedRevision},
                                         {u"ssh_config"_s, sshConfig},
                                         {u"aliases"_s, textMapJson(aliases)}});
    return writeDurably(ClusterFile::pathIn(folder), QJsonDocument(object).toJson());
}

QByteArray ClusterRecord::copy() const
{
    return QJsonDocument(recordJson(*this)).toJson();
}

Result<ClusterRecord> ClusterRecord::fromCopy(const QByteArray& json, const QString& source)
{
    const QJsonObject object = documentFrom(json).object();
    const int itsFormat = object.value("format"_L1).toInt();
    if (itsFormat > newestFormat)
        return failure(ErrorCode::Newer, u"%1 was written by a newer version of Ringmaster. Nothing was "
                                         "changed. Use the newer version."_s.arg(source));
    if (const std::optional<ClusterRecord> record = recordFrom(object); record && itsFormat >= oldestFormat)
        return *record;
    return failure(ErrorCode::Damaged,
                   u"%1 is damaged, or is not the record of a cluster on servers. Each server has a copy: "
                   "\"ringctl cluster adopt --on SERVER --name NAME\" fetches it."_s.arg(source));
}

QString clusterFolderNamed(const QString& named)
{
    const bool isName =
        !named.isEmpty() && !named.contains(u'/') && !QFile::exists(ClusterFile::pathIn(named));
    return isName && ClusterRecord::isIn(defaultRecordFolder(named)) ? defaultRecordFolder(named) : named;
}

QString defaultRecordFolder(const QString& cluster)
{
    return serversFolder() + u'/' + cluster;
}

} // namespace ringmaster
