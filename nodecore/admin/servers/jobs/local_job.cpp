// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/local_job.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/fresh_start.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/launch/local/new_nodes.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/rolling/rolling_restart.h"
#include "nodecore/admin/servers/jobs/growth_jobs.h"
#include "nodecore/admin/servers/jobs/loss_risk.h"
#include "nodecore/admin/servers/jobs/rejoin_job.h"
#include "nodecore/admin/servers/jobs/retire_steps.h"
#include "nodecore/admin/servers/jobs/rolling_steps.h"
#include "nodecore/admin/servers/local_settings.h"
#include "nodecore/admin/servers/store_remedies.h"
#include "nodecore/io/os/process_table.h"

#include <QDir>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QUrl urlOfLocalNode(const NodeProcess& node)
{
    return QUrl(u"http://"_s + node.spec().httpAddress);
}

// Also after an interruption, because only this program would start the node again.
void awaitEndOf(const NodeProcess& node)
{
    QEventLoop loop;
    QObject::connect(&node, &NodeProcess::stateChanged, &loop, &QEventLoop::quit);
    while (node.state() == ProcessState::Stopping)
        loop.exec();
}

ProcessCheck checkOfLocalNode(const NodeProcess& node)
{
    return [&node] {
        return node.pid() != 0 ? Result<void>() : failure(ErrorCode::PreconditionFailed, node.lastProblem());
    };
}

// A node may have arguments of its own, so only the services and the options of the request count.
bool runsWith(const NodeProcess& node, const QStringList& arguments, const JobRequest& request)
{
    const QStringList present = argumentsOfProcess(node.pid()).mid(1);
    QStringList names = request.settings.keys() + request.unset;
    names.removeAll(u"change-log"_s); // among the services, 0 equals none
    const auto isEqual = [has = settingsOfArguments(present),
                          wants = settingsOfArguments(arguments)](const QString& name) {
        return has.contains(name) == wants.contains(name) && has.value(name) == wants.value(name);
    };
    return servicesIn(present) == servicesIn(arguments) && std::ranges::all_of(names, isEqual);
}

// Other programs may have changed the rest of the file.
Result<void> storeSettingsOf(const ClusterFile& wanted, const QString& folder)
{
    return ClusterFile::read(folder).and_then([&](std::optional<ClusterFile> file) -> Result<void> {
        if (!file)
            return failure(ErrorCode::Absent, u"There is no cluster in %1."_s.arg(folder));
        file->arguments = wanted.arguments;
        for (qsizetype i = 0; i < std::min(file->nodes.size(), wanted.nodes.size()); ++i)
            file->nodes[i].redis = wanted.nodes.at(i).redis;
        return file->write(folder);
    });
}

NodeTurn localTurn(LocalCluster& cluster, qsizetype index, const ClusterFile& wanted, JobRequest request)
{
    NodeProcess& node = *cluster.nodes().at(index);
    const QString folder = cluster.spec().folder;
    const QStringList arguments = processSpecOf(wanted, index, folder).extraArguments;
    const auto look = [&node, index, folder, arguments, request] {
        const std::optional<ClusterFile> stored = ClusterFile::read(folder).value_or(std::nullopt);
        ProcessStatus process = node.status();
        if (!process.isAlive()) // nothing supervises a local node, so it stays down however it has ended
            process.state = ProcessState::Stopped;
        return NodeTurn::State{
            .process = process,
            .isStored = stored && index < stored->nodes.size() &&
                        settingsOfArguments(processSpecOf(*stored, index, folder).extraArguments) ==
                            settingsOfArguments(arguments),
            .isApplied = process.isAlive() && runsWith(node, arguments, request)};
    };
    const auto restart = [&cluster, &node] {
        node.terminate();
        awaitEndOf(node);
        cluster.rereadFile();
        node.start();
        return Result<void>();
    };
    if (request.settings.contains(u"redis"_s))
        request.settings.insert(u"redis"_s, wanted.nodes.at(index).redis.section(u':', -1));
    return {.name = node.spec().name,
            .url = urlOfLocalNode(node),
            .change = settingsText(request),
            .planned = look(),
            .look = look,
            .store = [wanted, folder] { return storeSettingsOf(wanted, folder); },
            .restart = restart,
            .check = checkOfLocalNode(node)};
}

Result<void> planLocalConfiguration(Job& job, LocalCluster& cluster, const ClusterFile& present,
                                    const ClusterFile& wanted)
{
    // A node that has left the ring may still run. It takes the settings at its next start.
    const auto members = cluster.anyRunning()
                             ? membersAt(job, cluster.urls()).value_or(ClusterSnapshot()).members
                             : MemberList();
    OptionsChange change{
        .forward = {.members = cluster.urls(), .turns = {}},
        .back = {.members = cluster.urls(), .turns = {}},
        .isKept = settingsOf(present) == settingsOf(wanted),
        .check = [&] { return checkLocalOptions(cluster.program(), wanted, cluster.spec().folder); },
        .keep = [wanted, folder = cluster.spec().folder] { return storeSettingsOf(wanted, folder); },
        .forget = [] { return Result<void>(); }};
    for (qsizetype index = 0; index < wanted.nodes.size(); ++index) {
        const NodeProcess& node = *cluster.nodes().at(index);
        if (cluster.isRemoved(node) ||
            !(members.isEmpty() || membersToRestart(members).contains(node.spec().name)))
            continue;
        change.forward.turns.append(localTurn(cluster, index, wanted, job.request));
        change.back.turns.append(localTurn(cluster, index, present, job.request));
    }
    return planOptionsChange(job, change);
}

Result<void> stopLocalNodes(const QList<NodeProcess*>& nodes)
{
    for (NodeProcess* node : nodes)
        node->terminate();
    for (const NodeProcess* node : nodes)
        awaitEndOf(*node);
    return {};
}

Result<void> noLocalNode(const LocalCluster& cluster, const QString& name)
{
    return failure(ErrorCode::Absent,
                   u"The cluster in %1 has no node \"%2\"."_s.arg(cluster.spec().folder, name));
}

// A start of the cluster then leaves the node out, and its status calls the node removed.
Result<void> markAsDone(const LocalCluster& cluster, const NodeProcess& node)
{
    const QString& folder = cluster.spec().folder;
    return ClusterFile::read(folder).and_then([&](std::optional<ClusterFile> file) {
        if (!file)
            return Result<void>();
        for (ClusterFile::Node& entry : file->nodes)
            entry.isDone |= entry.name == node.spec().name;
        return file->write(folder);
    });
}

Result<void> planLocalRetirement(Job& job, LocalCluster& cluster)
{
    const QString name = job.request.nodes.value(0);
    NodeProcess* node = cluster.node(name);
    if (node == nullptr)
        return noLocalNode(cluster, name);
    QList<QUrl> others = cluster.urls();
    others.removeOne(urlOfLocalNode(*node));
    if (others.isEmpty())
        return failure(ErrorCode::Conflict, u"No node would be left. Destroy the cluster instead."_s);
    return membersAt(job, others)
        .and_then([&](const ClusterSnapshot& members) {
            const std::optional<ChangeRequest> change = departureOf(members, name);
            if (change && change->kind == ChangeWish::Kind::Remove)
                noteRiskOfLoss(job, members, {name});
            return change ? addDeparture(job, others, *change) : Result<void>();
        })
        .transform([&] {
            job.add({name, u"Stop it; its folder stays"_s, [node, &cluster](const Step&) {
                         return stopLocalNodes({node}).and_then([&] { return markAsDone(cluster, *node); });
                     }});
        });
}

RejoiningNode localRejoiningNode(NodeProcess& node)
{
    const auto restart = [&node](const QString& option) {
        return stopLocalNodes({&node}).transform(
            [&] { node.start(option.isEmpty() ? QStringList() : QStringList{u"--"_s + option}); });
    };
    return {.name = node.spec().name,
            .url = urlOfLocalNode(node),
            .startsAlone =
                true, // a NodeProcess belongs to the job's thread, so its steps must not run side by side
            .restart = restart,
            .check = checkOfLocalNode(node)};
}

Result<void> planLocalRejoin(Job& job, const LocalCluster& cluster)
{
    const QStringList& names = job.request.nodes;
    QList<RejoiningNode> nodes;
    for (const QString& name : names) {
        if (cluster.node(name) == nullptr)
            return noLocalNode(cluster, name);
        nodes.append(localRejoiningNode(*cluster.node(name)));
    }
    const bool anotherRuns = std::ranges::any_of(cluster.nodes(), [&names](const NodeProcess* node) {
        return node->pid() != 0 && !names.contains(node->spec().name);
    });
    if (job.request.storeRemedy == StoreRemedy::Rejoin) {
        if (!anotherRuns)
            return nobodyCouldRefill(names);
        noteRiskOfLoss(job, membersAt(job, cluster.urls()).value_or(ClusterSnapshot()), names);
    }
    addRejoins(job, nodes);
    return {};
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
        return checkLocalSettings(job.request)
            .and_then([&] { return withSettings(file, job.request); })
            .and_then([&](const ClusterFile& wanted) {
                return planLocalConfiguration(job, cluster, file, wanted);
            });
    case JobKind::Rejoin:
        return planLocalRejoin(job, cluster);
    case JobKind::Retire:
        return planLocalRetirement(job, cluster);
    case JobKind::Destroy:
        return checkTypedName(job.request, file.cluster).transform([&] {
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
        return std::unexpected(file.error());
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

} // namespace ringmaster
