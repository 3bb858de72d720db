// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/cluster_memory.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/client/snapshot_builder.h"

#include <QDateTime>
#include <QFileInfo>
#include <QSettings>
#include <QStringList>

#include <algorithm>

namespace ringmaster {

AttachedCluster attachedClusterOf(const QUrl& url, const ClusterSnapshot& members)
{
    AttachedCluster cluster{url, members.cluster, {}};
    const ClusterSnapshot withScheme = withSchemeOf(url, members);
    for (const MemberSnapshot& member : withScheme.members) {
        if (const QUrl other = member.url(); other.isValid() && other != url && !hasLeftRing(member))
            cluster.others.append(other);
    }
    return cluster;
}

} // namespace ringmaster

namespace ringmaster::cluster_memory {
namespace {

constexpr qsizetype mostOthers = 20;

// marks/<place>/... and attached/<place>/...; a place has no slash of its own.
class Memory : public QSettings {
public:
    Memory()
        : QSettings(QSettings::IniFormat, QSettings::UserScope, QStringLiteral("ringmaster"),
                    QStringLiteral("clusters"))
    {}
};

QString keyOf(const QString& group, const QString& place)
{
    return group + QLatin1Char('/') + QString::fromLatin1(QUrl::toPercentEncoding(place));
}

QString markKey(const QString& place)
{
    return keyOf(QStringLiteral("marks"), place);
}

QString attachedKey(const QString& place)
{
    return keyOf(QStringLiteral("attached"), place);
}

std::optional<ClusterMark> readMark(QSettings& memory, const QString& place)
{
    const QString key = markKey(place);
    if (!memory.contains(key + QStringLiteral("/name")))
        return std::nullopt;
    return ClusterMark{memory.value(key + QStringLiteral("/name")).toString(),
                       std::max(0, memory.value(key + QStringLiteral("/hue")).toInt()),
                       memory.value(key + QStringLiteral("/production")).toBool()};
}

// The same text for all spellings of a folder, or of a node's URL.
QString canonicalPlace(const QString& place)
{
    const QUrl url(place);
    if (url.scheme().isEmpty() || url.host().isEmpty())
        return QFileInfo::exists(place) ? QFileInfo(place).canonicalFilePath() : place;
    const QString host = url.host() == u"localhost" ? QStringLiteral("127.0.0.1") : url.host();
    return host + u':' + QString::number(url.port(url.scheme() == u"https" ? 443 : 80));
}

QString canonicalNode(const QString& address)
{
    return canonicalPlace(urlOfAddress(address).toString());
}

// Stopped clusters may share their ports, so only a running node leads from an address to a folder.
QString localFolderAt(const QString& canonical)
{
    if (!canonical.startsWith(u"127."))
        return QFileInfo(canonical).isAbsolute() ? canonical : QString();
    for (const RunningNode& node : runningNodes()) {
        if (canonicalNode(node.httpAddress) == canonical)
            return canonicalPlace(node.clusterFolder().value_or(QString()));
    }
    return {};
}

QStringList canonicalPlacesOf(const QString& place, const QList<QUrl>& others)
{
    QStringList places{canonicalPlace(place)};
    for (const QUrl& url : others)
        places.append(canonicalPlace(url.toString()));
    if (const QString folder = localFolderAt(places.first()); !folder.isEmpty()) {
        places.append(folder);
        const ClusterFile file = ClusterFile::read(folder).value_or(std::nullopt).value_or(ClusterFile());
        for (const ClusterFile::Node& node : file.nodes)
            places.append(canonicalNode(node.http));
    }
    return places;
}

// Returns `place`, and then the other places under which the same cluster has a mark.
QStringList markPlacesOf(QSettings& memory, const QString& place, const QList<QUrl>& others)
{
    memory.beginGroup(QStringLiteral("marks"));
    const QStringList groups = memory.childGroups();
    memory.endGroup();
    const QStringList same = canonicalPlacesOf(place, others);
    QStringList places{place};
    for (const QString& group : groups) {
        const QString marked = QUrl::fromPercentEncoding(group.toLatin1());
        if (marked != place && same.contains(canonicalPlace(marked)))
            places.append(marked);
    }
    return places;
}

qint64 usedAt(const QSettings& memory, const QString& place)
{
    return memory.value(attachedKey(place) + QStringLiteral("/used")).toLongLong();
}

} // namespace

std::optional<ClusterMark> markOf(const QString& place, const QList<QUrl>& others)
{
    Memory memory;
    std::optional<ClusterMark> found;
    for (const QString& marked : markPlacesOf(memory, place, others)) {
        const std::optional<ClusterMark> mark = readMark(memory, marked);
        if (!found || (mark && mark->production && !found->production))
            found = mark;
    }
    return found;
}

void setMark(const QString& place, const ClusterMark& mark, const QList<QUrl>& others)
{
    Memory memory;
    for (const QString& marked : markPlacesOf(memory, place, others)) {
        const QString key = markKey(marked);
        memory.setValue(key + QStringLiteral("/name"), mark.name);
        memory.setValue(key + QStringLiteral("/hue"), mark.hue);
        memory.setValue(key + QStringLiteral("/production"), mark.production);
    }
}

QList<AttachedCluster> attachedClusters()
{
    Memory memory;
    memory.beginGroup(QStringLiteral("attached"));
    const QStringList groups = memory.childGroups();
    memory.endGroup();
    QList<std::pair<qint64, AttachedCluster>> found;
    for (const QString& group : groups) {
        const QString place = QUrl::fromPercentEncoding(group.toLatin1());
        const QUrl url(place, QUrl::StrictMode);
        if (!url.isValid() || url.host().isEmpty())
            continue;
        AttachedCluster cluster{
            url, memory.value(attachedKey(place) + QStringLiteral("/name")).toString(), {}};
        const QStringList others = memory.value(attachedKey(place) + QStringLiteral("/nodes")).toStringList();
        for (const QString& other : others)
            cluster.others.append(QUrl(other));
        found.append({usedAt(memory, place), cluster});
    }
    std::stable_sort(found.begin(), found.end(),
                     [](const auto& a, const auto& b) { return a.first > b.first; });
    QList<AttachedCluster> clusters;
    for (const auto& [used, cluster] : std::as_const(found))
        clusters.append(cluster);
    return clusters;
}

void rememberAttached(const AttachedCluster& cluster)
{
    const QList<AttachedCluster> before = attachedClusters();
    Memory memory;
    // Also the most recent one if the clock stands still or was set back.
    const qint64 latest = before.isEmpty() ? 0 : usedAt(memory, before.first().url.toString());
    const QString key = attachedKey(cluster.url.toString());
    QStringList others;
    for (const QUrl& url : cluster.others.mid(0, mostOthers))
        others.append(url.toString());
    memory.setValue(key + QStringLiteral("/name"), cluster.name);
    memory.setValue(key + QStringLiteral("/nodes"), others);
    memory.setValue(key + QStringLiteral("/used"), std::max(QDateTime::currentMSecsSinceEpoch(), latest + 1));
    memory.sync();
    const QList<AttachedCluster> known = attachedClusters();
    for (const AttachedCluster& old : known.mid(mostAttached))
        memory.remove(attachedKey(old.url.toString()));
}

QList<QUrl> otherNodesOf(const QUrl& url)
{
    const QList<AttachedCluster> known = attachedClusters();
    const auto found = std::ranges::find(known, url, &AttachedCluster::url);
    return found == known.end() ? QList<QUrl>() : found->others;
}

std::optional<SshLaunch> launchOf(const QString& place)
{
    Memory memory;
    memory.beginGroup(attachedKey(place) + QStringLiteral("/launch"));
    const SshLaunch launch{.cluster = memory.value(QStringLiteral("cluster")).toString(),
                           .servers = memory.value(QStringLiteral("servers")).toStringList(),
                           .folder = memory.value(QStringLiteral("folder")).toString(),
                           .program = memory.value(QStringLiteral("program")).toString(),
                           .httpPort = memory.value(QStringLiteral("http")).toInt(),
                           .peerPort = memory.value(QStringLiteral("peer")).toInt()};
    return launch.servers.isEmpty() ? std::nullopt : std::optional(launch);
}

void forget(const QString& place)
{
    Memory memory;
    memory.remove(attachedKey(place));
    memory.remove(markKey(place));
}

} // namespace ringmaster::cluster_memory
