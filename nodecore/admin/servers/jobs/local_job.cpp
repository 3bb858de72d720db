// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/local_job.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/fresh_start.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/launch/local/new_nodes.h"
#include "nodecore/admin/servers/jobs/growth_jobs.h"
#include "nodecore/admin/servers/jobs/retire_steps.h"
#include "nodecore/admin/servers/jobs/rolling_jobs.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/io/os/process_table.h"

#include <QDir>
#include <QProcess>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int localCheckTimeoutMs = 10'000;

QUrl urlOfLocalNode(const NodeProcess& node)
{
    return QUrl(u"http://"_s + node.spec().httpAddress);
}

// Also after an interruption, because only this program would start the node again.
void awaitEndOf(const NodeProcess& node)
{
    QEventLoop loop;
    QObject::connect(&node, &NodeProcess::stateChanged, &loop, &QEventLoop::quit);
    while (node.state() == NodeProcess::State::Stopping)
        loop.exec();
}

ProcessCheck checkOfLocalNode(const NodeProcess& node)
{
    return [&node] {
        return node.pid() != 0 ? Result<void>() : failure(ErrorCode::PreconditionFailed, node.lastProblem());
    };
}

Result<void> checkLocalOptions(const LocalCluster& cluster, const ClusterFile& file)
{
    const NodeProcessSpec spec = processSpecOf(file, file.nodes.size() - 1, cluster.spec().folder);
    QProcess check;
    check.setWorkingDirectory(cluster.spec().folder);
    check.start(cluster.program(), argumentsOf(spec) << u"--check"_s, QIODevice::ReadOnly);
    if (check.waitForFinished(localCheckTimeoutMs) && check.exitStatus() == QProcess::NormalExit &&
        check.exitCode() == 0)
        return {};
    const QString said = QString::fromUtf8(check.readAllStandardError()).section(u'\n', 0, 0);
    return failure(ErrorCode::Malformed,
                   said.isEmpty() ? u"%1 cannot be run."_s.arg(cluster.program()) : said);
}

bool runsWith(const NodeProcess& node, const JobRequest& request)
{
    QStringList present = argumentsOfProcess(node.pid());
    QStringList wanted = withSettings(present, request);
    present.sort();
    wanted.sort();
    return present == wanted;
}

// The cluster reads its file again when the process has ended.
Result<void> restartLocalNode(const Step& step, LocalCluster& cluster, NodeProcess& node,
                              bool mayServe = true)
{
    const auto replace = [&node] {
        node.restart();
        awaitEndOf(node);
        return Result<void>();
    };
    const ProcessCheck check = checkOfLocalNode(node);
    if (node.pid() != 0 && mayServe)
        return restartInTurn(step, cluster.urls(),
                             {.name = node.spec().name,
                              .url = urlOfLocalNode(node),
                              .replaceProcess = replace,
                              .check = check});
    cluster.followOthers();
    return replace().and_then([&] { return awaitNode(step, node.spec().name, urlOfLocalNode(node), check); });
}

Result<void> storeArguments(const QString& folder, const QStringList& arguments)
{
    return ClusterFile::read(folder).and_then([&](std::optional<ClusterFile> file) -> Result<void> {
        if (!file)
            return failure(ErrorCode::Absent, u"There is no cluster in %1."_s.arg(folder));
        file->arguments = arguments;
        return file->write(folder);
    });
}

Result<void> planLocalConfiguration(Job& job, LocalCluster& cluster, ClusterFile file)
{
    const QStringList before = std::exchange(file.arguments, withSettings(file.arguments, job.request));
    QStringList due;
    QStringList stopped;
    for (const NodeProcess* node : cluster.nodes()) {
        if (node->pid() != 0 && !runsWith(*node, job.request))
            due.append(node->spec().name);
        if (node->pid() == 0 && !cluster.isRemoved(*node))
            stopped.append(node->spec().name);
    }
    const auto checked = checkLocalOptions(cluster, file).and_then([&] {
        return checkRollingRestart(job, cluster.urls(), due, stopped);
    });
    if (!checked || (due.isEmpty() && before == file.arguments))
        return checked;
    const QString folder = cluster.spec().folder;
    job.add({{}, u"Keep the settings in %1"_s.arg(folder), [folder, arguments = file.arguments](const Step&) {
                 return storeArguments(folder, arguments);
             }});
    for (const QString& name : std::as_const(due)) {
        const auto takeBack = [&cluster, folder, before,
                               restarted = due.first(due.indexOf(name) + 1)](const Step& step) {
            Result<void> undone = storeArguments(folder, before);
            for (auto node = restarted.rbegin(); node != restarted.rend() && undone; ++node)
                undone = restartLocalNode(step, cluster, *cluster.node(*node), node != restarted.rbegin());
            return undone ? u"The change was taken back: all nodes have their previous settings."_s
                          : u"The change could not be taken back. "_s + undone.error().message;
        };
        job.add({name, u"Restart with %1"_s.arg(settingsText(job.request)),
                 [&cluster, name, takeBack](const Step& step) {
                     return restartLocalNode(step, cluster, *cluster.node(name)).map_error([&](Error error) {
                         if (error.code == ErrorCode::PreconditionFailed)
                             error.message += u"\n\n"_s + takeBack(step);
                         return error;
                     });
                 }});
    }
    return {};
}

Result<void> stopLocalNodes(const QList<NodeProcess*>& nodes)
{
    for (NodeProcess* node : nodes)
        node->terminate();
    for (const NodeProcess* node : nodes)
        awaitEndOf(*node);
    return {};
}

Result<void> planLocalRetirement(Job& job, LocalCluster& cluster)
{
    const QString name = job.request.nodes.value(0);
    NodeProcess* node = cluster.node(name);
    if (node == nullptr)
        return failure(ErrorCode::Absent,
                       u"The cluster in %1 has no node \"%2\"."_s.arg(cluster.spec().folder, name));
    QList<QUrl> others = cluster.urls();
    others.removeOne(urlOfLocalNode(*node));
    if (others.isEmpty())
        return failure(ErrorCode::Conflict, u"No node would be left. Destroy the cluster instead."_s);
    return membersAt(job, others)
        .and_then([&](const ClusterSnapshot& members) {
            const std::optional<ChangeRequest> change = departureOf(members, name);
            return change ? addDeparture(job, others, *change) : Result<void>();
        })
        .map([&] {
            job.add({name, u"Stop it; its folder stays"_s,
                     [node](const Step&) { return stopLocalNodes({node}); }});
        });
}

Result<void> deleteLocalFiles(const LocalCluster& cluster)
{
    if (Result<void> checked = checkNodeFolders(cluster.spec().folder); !checked)
        return checked;
    for (const NodeProcess* node : cluster.nodes()) {
        if (const Result<void> deleted = deleteNodeFiles(node->spec().folder); !deleted)
            return deleted;
    }
    const QString folder = cluster.spec().folder;
    QFile::remove(ClusterFile::pathIn(folder));
    QFile::remove(folder + u"/job.lock"_s);
    QDir().rmdir(folder);
    return {};
}

Result<void> planLocalJob(Job& job, LocalCluster& cluster, const ClusterFile& file)
{
    switch (job.request.kind) {
    case JobKind::Configure:
        return checkSettings(job.request)
            .and_then([&] { return checkLocalSettings(job.request); })
            .and_then([&] { return planLocalConfiguration(job, cluster, file); });
    case JobKind::Retire:
        return planLocalRetirement(job, cluster);
    case JobKind::Destroy:
        return checkTypedName(job.request, file.cluster).map([&] {
            job.add({{}, u"Stop the nodes"_s, [&cluster](const Step&) {
                         return stopLocalNodes(cluster.nodes());
                     }});
            job.add({{},
                     u"Delete their data and logs in %1"_s.arg(cluster.spec().folder),
                     [&cluster](const Step&) { return deleteLocalFiles(cluster); }});
            job.addNote(u"All keys and values of %1 are deleted. This cannot be undone."_s.arg(file.cluster));
        });
    default:
        return failure(ErrorCode::Conflict,
                       u"%1 holds a cluster on this machine, and this job is for a cluster "
                       "on servers."_s.arg(cluster.spec().folder));
    }
}

} // namespace

Result<void> runLocalJob(Job& job, const QString& folder, const PlanReady& planReady)
{
    const auto file = ClusterFile::read(folder);
    if (!file)
        return tl::make_unexpected(file.error());
    if (!*file)
        return failure(ErrorCode::Absent,
                       u"There is no cluster in %1. Choose its folder with --dir."_s.arg(folder));
    LocalClusterSpec spec;
    spec.folder = folder;
    return LocalCluster::open(spec).and_then([&](const std::unique_ptr<LocalCluster>& cluster) {
        for (NodeProcess* node : cluster->nodes())
            node->adoptRunning();
        return planLocalJob(job, *cluster, **file).and_then([&] {
            return planReady() ? job.run() : Result<void>();
        });
    });
}

Result<void> checkLocalSettings(const JobRequest& request)
{
    const QStringList changed = request.settings.keys() + request.unset;
    if (changed.contains(u"redis"_s) || changed.contains(u"avro"_s) ||
        changed.contains(u"enable-fault-injection"_s))
        return failure(ErrorCode::Malformed,
                       u"A local cluster chooses its ports and allows faults by itself. Turn "
                       "the Redis port on with \"ringctl cluster configure --redis on\"."_s);
    return {};
}

QStringList withSettings(QStringList arguments, const JobRequest& request)
{
    for (const QString& name : request.settings.keys() + request.unset) {
        const QString option = u"--"_s + name;
        if (const qsizetype at = arguments.indexOf(option); at >= 0) {
            const bool hasValue = at + 1 < arguments.size() && !arguments.at(at + 1).startsWith("--"_L1);
            arguments.remove(at, hasValue ? 2 : 1);
        }
        arguments.removeIf([&option](const QString& argument) { return argument.startsWith(option + u'='); });
    }
    for (const auto& [name, value] : request.settings.asKeyValueRange()) {
        // Other code finds these two by the word before their value.
        if (name == u"change-log" || name == u"tokens")
            arguments << u"--"_s + name << value;
        else
            arguments << u"--%1=%2"_s.arg(name, value);
    }
    return arguments;
}

} // namespace ringmaster
