// SPDX-License-Identifier: GPL-3.0-or-later
// cluster list: the clusters on this machine.
#include "app/ringctl/cluster/node_states.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/servers/cluster_record.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct Listed {
    QString cluster;
    QString single; // the name of a node that was started by hand; otherwise empty
    int running = 0;
    int serving = 0;
    QStringList addresses; // one per node
    QString folder;
    QStringList servers = {}; // of a cluster on servers, whose state is not asked for
};

using Clusters = std::vector<std::unique_ptr<LocalCluster>>;

Listed listed(const LocalCluster& cluster)
{
    Listed one{cluster.spec().cluster, {}, 0, 0, {}, cluster.spec().folder};
    for (const NodeProcess* node : cluster.nodes()) {
        one.running += node->pid() != 0 ? 1 : 0;
        one.serving += node->state() == ProcessState::Serving ? 1 : 0;
        one.addresses.append(node->spec().httpAddress);
    }
    return one;
}

QString stateText(const Listed& one)
{
    if (!one.single.isEmpty())
        return u"%1 runs"_s.arg(one.single);
    if (!one.servers.isEmpty())
        return u"on "_s + one.servers.join(u", "_s);
    if (one.running == 0)
        return u"stopped"_s;
    return u"%1 of %2 serving"_s.arg(one.serving).arg(one.addresses.size());
}

// "127.0.0.1:8101, 8102, 8103": omits a host that repeats.
QString addressesText(const QStringList& addresses)
{
    QStringList shown;
    QString host;
    for (const QString& address : addresses) {
        const QString itsHost = address.section(u':', 0, -2);
        shown.append(itsHost == host ? address.section(u':', -1) : address);
        host = itsHost;
    }
    constexpr qsizetype most = 4;
    return shown.size() <= most ? shown.join(u", "_s) : u"%1, ... %2"_s.arg(shown.first(), shown.last());
}

void printClusters(const QList<Listed>& clusters)
{
    if (clusters.isEmpty())
        return print(u"No cluster is known on this machine. \"ringctl cluster start\" starts one."_s);
    QList<QStringList> rows;
    for (const Listed& one : clusters)
        rows.append({one.cluster, stateText(one), addressesText(one.addresses), one.folder});
    // A single node's command line may not tell everything.
    for (QStringList& row : rows)
        row.replaceInStrings(QRegularExpression(u"^$"_s), u"-"_s);
    print(table({u"CLUSTER"_s, u"NODES"_s, u"ADDRESSES"_s, u"FOLDER"_s}, rows));
}

QJsonObject jsonOf(const QList<Listed>& clusters, const QList<Listed>& onServers, const QStringList& problems)
{
    QJsonArray list;
    for (const Listed& one : clusters)
        list.append(QJsonObject{{u"dir"_s, one.folder},
                                {u"cluster"_s, one.cluster},
                                {u"nodes"_s, one.addresses.size()},
                                {u"running"_s, one.running},
                                {u"serving"_s, one.serving},
                                {u"addresses"_s, QJsonArray::fromStringList(one.addresses)}});
    QJsonArray remote;
    for (const Listed& one : onServers)
        remote.append(QJsonObject{{u"dir"_s, one.folder},
                                  {u"cluster"_s, one.cluster},
                                  {u"servers"_s, QJsonArray::fromStringList(one.servers)}});
    return {{u"clusters"_s, list},
            {u"on_servers"_s, remote},
            {u"problems"_s, QJsonArray::fromStringList(problems)}};
}

ExitCode list(const Invocation& in)
{
    const QList<RunningNode> running = runningNodes();
    Clusters opened;
    QStringList problems;
    QList<Listed> onServers;
    for (const QString& folder : knownClusterFolders(running)) {
        LocalClusterSpec spec;
        spec.folder = folder;
        if (const Result<ClusterRecord> record = ClusterRecord::read(folder))
            onServers.append({.cluster = record->name,
                              .single = {},
                              .addresses = QUrl::toStringList(record->urls()),
                              .folder = folder,
                              .servers = record->servers()});
        else if (auto cluster = LocalCluster::open(spec))
            opened.push_back(std::move(*cluster));
        else
            problems.append(cluster.error().message);
    }
    QList<NodeProcess*> nodes;
    for (const auto& cluster : opened)
        nodes += cluster->nodes();
    awaitNodeStates(nodes);
    QList<Listed> clusters;
    for (const auto& cluster : opened)
        clusters.append(listed(*cluster));
    for (const RunningNode& node : running) {
        // A node that is configured by a file has neither name nor address on its command line: skip it.
        const bool isKnown = !node.name.isEmpty() && !node.httpAddress.isEmpty();
        if (isKnown && !node.clusterFolder())
            clusters.append({node.cluster, node.name, 1, 1, {node.httpAddress}, node.dataFolder});
    }
    if (in.json) {
        printJson(jsonOf(clusters, onServers, problems));
        return ExitCode::Ok;
    }
    printClusters(clusters + onServers);
    for (const QString& problem : problems)
        note(problem);
    return ExitCode::Ok;
}

} // namespace

QList<Command> clusterListCommands()
{
    return {
        {u"cluster list"_s,
         {},
         0,
         u"List the clusters on this machine and their state."_s,
         u"Lists the cluster in the default folder, clusters in folders that \"ringctl cluster start --dir\" "
         "used recently, and all running nodes, including nodes started by hand."_s,
         {},
         list,
         0,
         false}};
}

} // namespace ringmaster::ctl
