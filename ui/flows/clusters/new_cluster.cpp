// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/new_cluster.h"

#include "nodecore/admin/launch/local/base_ports.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/launch/local/new_nodes.h"
#include "nodecore/admin/launch/local/node_program.h"
#include "nodecore/engine/membership/table/member.h"
#include "ui/session/change_log_size.h"
#include "ui/session/free_ports.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int lastBase = 9000;
constexpr int lowestBase = 2100; // so that peers' ports need no privilege either

bool isUsed(const QList<KnownCluster>& known, const QString& name)
{
    return QFileInfo::exists(folderFor(name)) ||
           std::any_of(known.begin(), known.end(),
                       [&](const KnownCluster& cluster) { return cluster.name == name; });
}

Result<void> check(const NewCluster& wanted)
{
    const Replication& r = wanted.replication;
    if (!isValidNodeName(wanted.name))
        return failure(
            ErrorCode::Malformed,
            NewCluster::tr("The name can have 1 to 64 letters, digits, dots, underscores and hyphens."));
    if (r.replicas < 1 || r.replicas > wanted.nodes)
        return failure(
            ErrorCode::Malformed,
            NewCluster::tr("N is the number of nodes that hold each key: 1 to %1.").arg(wanted.nodes));
    if (r.smallerQuorum() < 1 || r.largerQuorum() > r.replicas)
        return failure(ErrorCode::Malformed,
                       NewCluster::tr("R and W can be 1 to %1, which is N.").arg(r.replicas));
    if (wanted.basePort != 0 && (wanted.basePort < lowestBase || wanted.basePort > highestBasePort))
        return failure(ErrorCode::Malformed,
                       NewCluster::tr("The base port can be %1 to %2, or empty for any free ports.")
                           .arg(lowestBase)
                           .arg(highestBasePort));
    if (!QDir::isAbsolutePath(wanted.folder))
        return failure(ErrorCode::Malformed,
                       NewCluster::tr("The folder needs a whole path, such as /srv/ring."));
    return {};
}

// A cluster whose nodes refuse their options could not be opened to correct them.
Result<void> checkNewSettings(const LocalClusterSpec& spec, const JobRequest& request)
{
    if (request.settings == NewCluster().settings)
        return {};
    return checkLocalSettings(request)
        .and_then([&] { return newClusterFile(spec); })
        .and_then([&](const ClusterFile& file) {
            return checkLocalOptions(findNodeProgram({}), file, spec.folder);
        });
}

} // namespace

QString freeClusterName(const QList<KnownCluster>& known)
{
    QString name = QStringLiteral("local");
    for (int i = 2; isUsed(known, name); ++i)
        name = QStringLiteral("local-%1").arg(i);
    return name;
}

QString folderFor(const QString& name)
{
    const QString folder = defaultClusterFolder();
    return folder.isEmpty() ? folder : QFileInfo(folder).dir().filePath(name);
}

int freeBasePort(const QList<KnownCluster>& known, int nodes)
{
    QSet<int> taken;
    for (const KnownCluster& cluster : known) {
        for (const QUrl& url : cluster.urls)
            taken.insert(url.port());
    }
    const int step = (nodes / 20 + 1) * 20;
    for (int base = usualBasePort; base < lastBase; base += step) {
        const bool isTaken = std::any_of(taken.begin(), taken.end(),
                                         [&](int port) { return port > base && port <= base + nodes; });
        if (!isTaken && portsAreFree({base, peerBasePortFor(base)}, nodes))
            return base;
    }
    return 0;
}

// The history is for the causality graphs. With few tokens, single ranges can be seen on the ring.
// The index of all keys is for sorted tables.
QStringList nodeArgumentsForWindow()
{
    return {QStringLiteral("--history"), QStringLiteral("16"),           QStringLiteral("--tokens"),
            QStringLiteral("8"),         QStringLiteral("--change-log"), changeLogSize,
            QStringLiteral("--index=")};
}

Result<void> createCluster(const NewCluster& wanted)
{
    if (auto checked = check(wanted); !checked)
        return checked;
    const Replication& r = wanted.replication;
    LocalClusterSpec spec;
    spec.folder = wanted.folder;
    spec.cluster = wanted.name;
    spec.nodes = wanted.nodes;
    spec.basePort = wanted.basePort;
    spec.peerBasePort = peerBasePortFor(wanted.basePort);
    if (wanted.nodes > 1) // a single node leaves no choice, and its N is to grow
        spec.extraArguments = optionsOf({r.replicas, r.readQuorum, r.writeQuorum}).split(u' ');
    spec.extraArguments += {QStringLiteral("--partitioner"), wanted.partitioner};
    const JobRequest settings{.kind = JobKind::Create, .settings = wanted.settings};
    spec.extraArguments = withSettings(spec.extraArguments, settings);
    const bool holdsCluster = QFileInfo::exists(QDir(wanted.folder).filePath(QStringLiteral("cluster.json")));
    if (holdsCluster)
        return failure(
            ErrorCode::Conflict,
            NewCluster::tr("%1 already holds a cluster. Nothing was changed. Choose another folder.")
                .arg(wanted.folder));
    if (Result<void> checked = checkNewSettings(spec, settings); !checked)
        return checked;
    const auto created = LocalCluster::open(spec).and_then(
        [&](const auto&) { return storeSettings(wanted.folder, settings); });
    if (!created)
        return std::unexpected(created.error());
    rememberClusterFolder(wanted.folder);
    return {};
}

} // namespace ringmaster
