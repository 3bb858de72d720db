// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster_choice.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/ssh_prompt.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/servers/borrowed_login.h"
#include "nodecore/client/member_calls.h"

#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

Result<QList<QUrl>> urlsIn(const QString& folder)
{
    if (ClusterRecord::isIn(folder))
        return ClusterRecord::read(folder).transform(&ClusterRecord::urls);
    return ClusterFile::read(folder).and_then(
        [&](const std::optional<ClusterFile>& file) -> Result<QList<QUrl>> {
            if (!file)
                return failure(
                    ErrorCode::Absent,
                    u"There is no cluster in %1. Create one with \"ringctl cluster start\"."_s.arg(folder) +
                        hintOfClustersOnServers());
            QList<QUrl> urls;
            for (const ClusterFile::Node& node : file->nodes)
                urls.append(QUrl(u"http://"_s + node.http));
            return urls;
        });
}

Result<void> chooseFolderByUrl(Invocation& in)
{
    in.folder = folderWith(in.nodes);
    if (!in.folder.isEmpty())
        return {};
    // The address may be that of a load balancer.
    NodeClient client(in.nodes);
    const auto cluster =
        await<ClusterSnapshot>([&](QObject* context, auto done) { askForMembers(client, context, done); });
    QList<QUrl> members;
    for (const MemberSnapshot& member : cluster.value_or(ClusterSnapshot()).members)
        members.append(member.url());
    in.folder = folderWith(members);
    if (!in.folder.isEmpty())
        return {};
    return failure(
        ErrorCode::Conflict,
        u"This command acts on processes, and this machine does not manage those of the cluster at %1. "
        "Nothing was changed. Name a cluster with --dir; \"ringctl cluster list\" shows them."_s.arg(
            in.nodes.first().toString()));
}

// An address that no known cluster has may be that of a tunnel or a load balancer.
Result<void> checkUrlFitsFolder(const Invocation& in)
{
    const QString other = in.isSet(u"url"_s) ? folderWith(in.nodes) : QString();
    const QList<QUrl> own = urlsIn(in.folder).value_or(QList<QUrl>());
    if (other.isEmpty() || own.isEmpty() || own == urlsIn(other).value_or(QList<QUrl>()))
        return {};
    return failure(ErrorCode::Conflict,
                   u"--dir names the cluster in %1, and --url the one in %2. Nothing was changed."_s.arg(
                       in.folder, other));
}

Result<void> chooseNodesByFolder(Invocation& in)
{
    const bool keepsUrl = in.isSet(u"url"_s);
    in.nodesGiven = true;
    if (!ClusterRecord::isIn(in.folder))
        return keepsUrl ? Result<void>()
                        : urlsIn(in.folder).transform([&](const QList<QUrl>& urls) { in.nodes = urls; });
    return ClusterRecord::read(in.folder).and_then([&](const ClusterRecord& record) {
        in.shell = terminalShell(record.sshConfig);
        return openRoutesWithLogin(*in.shell, in.folder, record).transform([&](const OpenRoutes& routes) {
            for (const QString& problem : routes.problems)
                note(u"ringctl: warning: "_s + problem);
            in.nodes = keepsUrl ? in.nodes : routes.urls;
        });
    });
}

bool hasOwnOption(const Command& command, const QString& name)
{
    return std::ranges::any_of(
        command.options, [&](const QCommandLineOption& option) { return option.names().contains(name); });
}

} // namespace

QString folderWith(QList<QUrl> nodes)
{
    for (QUrl& node : nodes) {
        node.setPath({});
        if (node.host() == u"localhost")
            node.setHost(u"127.0.0.1"_s);
    }
    // Stopped clusters may have the same addresses as one that runs.
    const QList<RunningNode> running = runningNodes();
    QStringList folders = knownClusterFolders(running);
    std::ranges::stable_partition(folders, [&running](const QString& folder) {
        return std::ranges::contains(
            running, QFileInfo(folder).canonicalFilePath(), [](const RunningNode& node) {
                return QFileInfo(node.clusterFolder().value_or(QString())).canonicalFilePath();
            });
    });
    for (const QString& folder : folders) {
        const QList<QUrl> own = urlsIn(folder).value_or(QList<QUrl>());
        if (std::ranges::find_first_of(nodes, own) != nodes.end())
            return folder;
    }
    return {};
}

bool asksNodes(const Command& command, const Invocation& in)
{
    return command.asksNodes && !in.isSet(u"on"_s);
}

Result<void> chooseCluster(const Command& command, Invocation& in)
{
    if (in.isSet(u"dir"_s)) {
        in.folder = clusterFolderNamed(in.value(u"dir"_s));
        if (const Result<void> same = checkUrlFitsFolder(in); !same)
            return same;
        // For "cluster set" a local folder is only the file to update, if --url names the nodes.
        const bool isOptional = command.name == u"cluster set" && !ClusterRecord::isIn(in.folder) &&
                                (in.isSet(u"url"_s) || !QFile::exists(ClusterFile::pathIn(in.folder)));
        const bool needsNodes =
            asksNodes(command, in) || (command.name == u"scenario run" && ClusterRecord::isIn(in.folder));
        return needsNodes && !isOptional ? chooseNodesByFolder(in) : Result<void>();
    }
    if (command.name == u"cluster destroy" && !in.isSet(u"url"_s) &&
        ClusterRecord::isIn(defaultRecordFolder(in.arguments.first()))) {
        in.folder = defaultRecordFolder(in.arguments.first());
        return {};
    }
    const bool makesCluster =
        command.name == u"cluster adopt" || (command.name == u"cluster start" && in.arguments.isEmpty());
    const bool usesFolder = !asksNodes(command, in) && hasOwnOption(command, u"dir"_s) &&
                            command.name.startsWith("cluster "_L1) && !makesCluster;
    if (usesFolder && in.nodesGiven)
        return chooseFolderByUrl(in);
    // An address of no known cluster leaves the default folder, where a start destroys nothing.
    if (command.name == u"cluster start" && in.nodesGiven && !in.isSet(u"on"_s))
        in.folder = folderWith(in.nodes);
    return {};
}

} // namespace ringmaster::ctl
