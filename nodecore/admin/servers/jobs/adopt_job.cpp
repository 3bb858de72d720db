// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/adopt_job.h"

#include "nodecore/admin/servers/borrowed_login.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/jobs/earlier_launch.h"
#include "nodecore/admin/servers/jobs/install_steps.h"
#include "nodecore/admin/servers/record_copies.h"

#include <QDir>
#include <QStandardPaths>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Result<QString> folderToAdopt(const Job& job, ServerShell& shell)
{
    const JobRequest& request = job.request;
    if (!request.serverFolder.isEmpty())
        return serverFolderOf(request.serverFolder);
    QStringList problems;
    for (const QString& server : request.servers) {
        const ServerAgent agent{
            .shell = &shell, .server = server, .sshName = server, .folder = u"."_s, .stop = job.stop};
        const Result<ToldFacts> told = agent.ask({u"find_clusters"_s});
        QStringList folders = told.value_or(ToldFacts()).lines(u"folder"_s);
        folders.removeDuplicates();
        if (const QString named = u"ringmaster/"_s + request.cluster; folders.contains(named))
            return named;
        if (folders.size() == 1)
            return folders.first();
        problems.append(
            !told ? told.error().message
            : folders.isEmpty()
                ? u"%1 has no cluster in ~/ringmaster. Name the cluster's folder on the servers."_s.arg(
                      server)
                : u"%1 has several clusters, in %2. Name the cluster or its folder."_s.arg(
                      server, folders.join(u", "_s)));
    }
    return allOf(problems).transform([] { return QString(); });
}

// Returns false if no server has a record.
Result<bool> takeRecordOfServers(ManagedCluster& cluster)
{
    ClusterRecord& record = cluster.record;
    for (const ServerFindings& server : std::as_const(cluster.found)) {
        if (server.record.isEmpty())
            continue;
        if (!record.id.isEmpty() && record.id != server.clusterId)
            return failure(
                ErrorCode::Conflict,
                u"The cluster on %1 is not that of the other servers, or of the record in %2. Name the servers of one cluster, and a new folder of this machine."_s
                    .arg(server.status.server, cluster.folder));
        record.id = server.clusterId;
        if (const Result<void> taken = takeNewerCopy(record, server); !taken)
            return std::unexpected(taken.error());
    }
    // This machine may know a server under another name.
    for (const ServerFindings& server : std::exchange(cluster.found, {})) {
        const QString typed = server.status.server;
        QString known = typed;
        for (const NodeRecord& node : record.activeNodes()) {
            if (cluster.holdsNode(server, node))
                known = node.server;
        }
        record.aliases.remove(known);
        if (known != typed)
            record.aliases.insert(known, typed);
        cluster.found.insert(known, server)->status.server = known;
    }
    return !record.nodes.isEmpty();
}

// Nothing if this machine does not have the key.
Result<std::optional<QByteArray>> authorityKeyFor(ManagedCluster& cluster)
{
    const ClusterAuthority authority = cluster.authority();
    if (const QString& named = cluster.job.request.authority; !named.isEmpty()) {
        if (const std::optional<QByteArray> key = authority.keyIn(named))
            return key;
        return failure(ErrorCode::Foreign, u"%1 has no ca.key of this cluster's authority."_s.arg(named));
    }
    // The release 622b8899 kept its authorities here.
    const QDir earlier(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
                       u"/ringmaster/authorities"_s);
    QStringList places{pkiFolderIn(cluster.folder)};
    for (const QString& name : earlier.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        places.append(earlier.filePath(name));
    for (const QString& place : std::as_const(places)) {
        if (const std::optional<QByteArray> key = authority.keyIn(place))
            return key;
    }
    return std::nullopt;
}

Result<void> borrowAnyLogin(const ManagedCluster& cluster, ServerShell& shell)
{
    Result<void> borrowed;
    for (const ServerFindings& server : cluster.found) {
        borrowed = borrowLogin(shell, cluster.folder, cluster.record, server, cluster.job.stop);
        if (borrowed)
            break;
    }
    return borrowed;
}

void addSignIn(ManagedCluster& cluster, ServerShell& shell, const std::optional<QByteArray>& key)
{
    cluster.job.add(
        {{},
         key ? u"Keep the record and the authority in %1"_s.arg(cluster.folder)
             : u"Keep the record in %1, and sign in with a node's certificate"_s.arg(cluster.folder),
         [&cluster, &shell, key](const Step&) {
             const ClusterAuthority authority = cluster.authority();
             return (key ? authority.keepKey(*key).and_then([&] { return authority.certifyRoot(); })
                         : borrowAnyLogin(cluster, shell))
                 .and_then([&] { return cluster.record.write(cluster.folder); });
         }});
    if (!key)
        cluster.job.addNote(
            u"Without the authority's key, this machine can neither add nor retire servers, nor "
            "renew certificates. Adopt again with the saved authority, or move the cluster to a new one."_s);
}

} // namespace

Result<void> planAdoption(ManagedCluster& cluster, ServerShell& shell)
{
    const JobRequest& request = cluster.job.request;
    ClusterRecord& record = cluster.record;
    // A damaged record is replaced; the servers' copies are there for that.
    record = ClusterRecord::read(cluster.folder).value_or(ClusterRecord());
    if (!request.sshConfig.isEmpty())
        record.sshConfig = request.sshConfig;
    const Result<QString> folder = folderToAdopt(cluster.job, shell);
    if (!folder)
        return std::unexpected(folder.error());
    QStringList servers = request.servers;
    servers.removeDuplicates();
    cluster.examine(servers, *folder);
    const Result<bool> hasRecord = takeRecordOfServers(cluster);
    const Result<void> found = hasRecord.and_then(
        [&](bool has) { return has ? Result<void>() : recordEarlierLaunch(cluster, *folder); });
    if (!found)
        return found;
    if (!request.cluster.isEmpty() && request.cluster != record.name)
        return failure(ErrorCode::Conflict, u"The cluster in %1 is called %2, not %3."_s.arg(
                                                *folder, record.name, request.cluster));
    return authorityKeyFor(cluster).and_then([&](const std::optional<QByteArray>& key) {
        addSignIn(cluster, shell, key);
        const bool isLaunch = record.unfinished && record.unfinished->kind == JobKind::Adopt;
        return isLaunch ? addSupervisionOfLaunch(cluster, key.has_value()) : Result<void>();
    });
}

} // namespace ringmaster
