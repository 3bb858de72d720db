// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/rolling_jobs.h"

#include "nodecore/admin/rolling/finalize.h"
#include "nodecore/admin/servers/jobs/install_steps.h"
#include "nodecore/admin/servers/jobs/rolling_steps.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/admin/servers/node_settings.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

const QString rollingRemedy = u"This job needs all servers. Replace or retire one that is lost."_s;

// The node as it is to be, for each node that is not retired.
using Targets = QList<NodeRecord>;

// Other steps of the job may have changed the rest of the node's record.
NodeRecord withTarget(const ManagedCluster& cluster, const NodeRecord& target)
{
    NodeRecord node = *cluster.record.node(target.name);
    node.settings = target.settings;
    node.build = target.build;
    node.previousBuild = target.previousBuild;
    return node;
}

NodeTurn::State stateOnServer(const ManagedCluster& cluster, const ServerFindings& server,
                              const NodeRecord& target)
{
    const NodeRecord wanted = withTarget(cluster, target);
    const ProcessStatus process = server.processOf(target.name, cluster.record.id);
    return {.process = process,
            .isStored = *cluster.record.node(target.name) == wanted,
            .isApplied =
                process.isAlive() && server.nodes.value(target.name).generation == generationOf(wanted)};
}

NodeTurn turnOnServer(ManagedCluster& cluster, const NodeRecord& target, const QString& change)
{
    const auto look = [&cluster, target]() -> Result<NodeTurn::State> {
        const ServerFindings now = cluster.agent(target.server).look(cluster.record.revision);
        const NodeTurn::State state = stateOnServer(cluster, now, target);
        if (!now.status.answers)
            return failure(ErrorCode::Unavailable, state.process.problem);
        return state;
    };
    const auto store = [&cluster, target] {
        const NodeRecord wanted = withTarget(cluster, target);
        return std::exchange(*cluster.record.node(target.name), wanted) == wanted ? Result<void>()
                                                                                  : cluster.save();
    };
    return {.name = target.name,
            .url = target.url(),
            .change = change,
            .planned = stateOnServer(cluster, cluster.found.value(target.server), target),
            .look = look,
            .store = store,
            .restart = [&cluster,
                        target] { return cluster.agent(target.server).act(target.name, NodeAct::Restart); },
            .check = cluster.checkOf(target.name)};
}

// change: empty for that of each target's build.
Rollout rolloutOnServers(ManagedCluster& cluster, const Targets& targets, const QString& change = {})
{
    Rollout rollout{.members = cluster.memberUrls(), .turns = {}};
    for (const NodeRecord& target : targets)
        rollout.turns.append(turnOnServer(cluster, target, change.isEmpty() ? target.build : change));
    return rollout;
}

// Returns the lowest of the newest peer protocols of the targets' builds.
Result<int> checkTargets(const ManagedCluster& cluster, const Targets& targets)
{
    std::vector<Result<int>> results(targets.size());
    inParallel(targets.size(),
               [&](qsizetype index) { results[index] = checkNodeOptions(cluster, targets.at(index)); });
    int lowest = std::numeric_limits<int>::max();
    for (const Result<int>& result : results) {
        if (!result)
            return result;
        lowest = std::min(lowest, *result);
    }
    return lowest;
}

Result<void> checkBuilds(const ManagedCluster& cluster, const Targets& targets)
{
    NodeClient client(cluster.memberUrls());
    const auto versions = cluster.job.await<ClusterVersions>(
        [&](QObject* context, auto done) { askVersions(client, context, done); });
    return checkTargets(cluster, targets).and_then([&](int newest) -> Result<void> {
        if (!versions || newest >= versions->inUse)
            return {};
        return failure(
            ErrorCode::Conflict,
            u"That build speaks peer protocols up to %1, and the cluster has used %2 since its upgrade "
            "was finalized."_s.arg(newest)
                .arg(versions->inUse));
    });
}

Result<void> removeOldBuilds(const ManagedCluster& cluster)
{
    Result<void> removed;
    for (const QString& server : cluster.record.servers()) {
        QStringList words{u"keep_builds"_s};
        for (const NodeRecord& node : cluster.record.nodesOn(server))
            words << node.build << node.previousBuild;
        removed = removed.and_then([&] { return cluster.agent(server).call(words); });
    }
    return removed;
}

// builds: by server. untouched: the nodes of the record before the job.
Result<void> planBuilds(ManagedCluster& cluster, const Targets& targets, const QMap<QString, Build>& builds,
                        const QList<NodeRecord>& untouched)
{
    QStringList problems;
    for (const auto& [server, build] : builds.asKeyValueRange()) {
        const ServerFindings found = cluster.found.value(server);
        problems.append(problemOfSpace(found, found.builds.contains(build.id) ? 0 : build.neededBytes()));
    }
    const Rollout rollout = rolloutOnServers(cluster, targets);
    if (const auto checked = allOf(problems).and_then([&] { return cluster.connectToNodes(); }).and_then([&] {
            return checkRolling(cluster.job, rollout);
        });
        !checked)
        return checked;
    addUploads(cluster, builds);
    const bool isFirstRun = !cluster.record.unfinished;
    cluster.job.add({{},
                     u"Check that the build takes the options and the cluster's protocol"_s,
                     [&cluster, targets, untouched, isFirstRun](const Step&) {
                         const Result<void> checked = checkBuilds(cluster, targets);
                         if (!checked && checked.error().code == ErrorCode::Conflict && isFirstRun) {
                             cluster.record.nodes = untouched;
                             cluster.record.unfinished.reset();
                             std::ignore = cluster.save().and_then([&] { return removeOldBuilds(cluster); });
                         }
                         return checked;
                     }});
    const auto recover = [&cluster, before = cluster.record](const Step& step, const QString& failed,
                                                             const QString& why) {
        NodeRecord earlier = *before.node(failed);
        if (earlier.build == cluster.record.node(failed)->build &&
            !earlier.previousBuild.isEmpty()) // an earlier run has changed it
            earlier.build = earlier.previousBuild;
        const Result<void> back = restartAtOnce(step, turnOnServer(cluster, earlier, earlier.build));
        return Error{ErrorCode::Unavailable,
                     back ? u"%1\n\n%2 runs its previous build again."_s.arg(why, failed) : why};
    };
    addRestarts(cluster.job, rollout, recover);
    cluster.job.add(
        {{}, u"Remove older builds"_s, [&cluster](const Step&) { return removeOldBuilds(cluster); }});
    return {};
}

} // namespace

Result<void> planConfiguration(ManagedCluster& cluster)
{
    if (const Result<void> present = cluster.checkAllPresent(rollingRemedy); !present)
        return present;
    const JobRequest& request = cluster.job.request;
    const NodeSettings settings = changedSettings(cluster.record.settings, request);
    Targets targets = cluster.record.activeNodes();
    QStringList problems;
    for (NodeRecord& target : targets) {
        const QList<int> own = portsOf(target);
        target.settings = settings;
        QList<int> added = portsOf(target);
        added.removeIf([&own](int port) { return own.contains(port); });
        if (!cluster.record.unfinished)
            problems.append(problemOfPorts(cluster.found.value(target.server), target.address, added));
    }
    Targets present = cluster.record.activeNodes();
    for (NodeRecord& node : present)
        node.settings = cluster.record.settings;
    const auto check = [&cluster, problems, targets] {
        const auto asBadSetting = [](const Error& error) {
            return Error{error.code == ErrorCode::Conflict ? ErrorCode::Malformed : error.code,
                         error.message};
        };
        return allOf(problems)
            .and_then([&] { return checkTargets(cluster, targets).transform_error(asBadSetting); })
            .and_then([&](int) { return cluster.connectToNodes(); });
    };
    const auto keep = [&cluster, settings] {
        cluster.record.settings = settings;
        return cluster.save();
    };
    const auto forget = [&cluster] {
        cluster.record.unfinished.reset();
        return cluster.save();
    };
    return planOptionsChange(cluster.job,
                             {.forward = rolloutOnServers(cluster, targets, settingsText(request)),
                              .back = rolloutOnServers(cluster, present),
                              .isKept = settings == cluster.record.settings,
                              .check = check,
                              .keep = keep,
                              .forget = forget});
}

Result<void> planUpgrade(ManagedCluster& cluster)
{
    if (const Result<void> present = cluster.checkAllPresent(rollingRemedy); !present)
        return present;
    BuildChooser chooser(cluster);
    QMap<QString, Build> builds;
    for (const QString& server : cluster.record.servers()) {
        QString& chosen = cluster.job.request.chosenBuilds[server];
        const Result<Build> build =
            chosen.isEmpty() ? chooser.requested(server) : chooser.known(server, chosen);
        if (!build)
            return std::unexpected(build.error());
        chosen = builds.insert(server, *build)->id;
    }
    // All nodes note their way back now, so that those which the job does not reach stay where they are.
    const QList<NodeRecord> before = cluster.record.nodes;
    Targets targets = cluster.record.activeNodes();
    for (NodeRecord& target : targets) {
        const QString was = std::exchange(target.build, builds.value(target.server).id);
        if (was != target.build && (!cluster.record.unfinished || target.previousBuild.isEmpty()))
            cluster.record.node(target.name)->previousBuild = target.previousBuild = was;
    }
    if (!needsRolling(rolloutOnServers(cluster, targets)) && !cluster.record.unfinished) {
        cluster.job.addNote(u"All nodes have the build %1."_s.arg(targets.first().build));
        return {};
    }
    cluster.job.addNote(u"The nodes can go back to their previous build until you finalize the upgrade."_s);
    return planBuilds(cluster, targets, builds, before);
}

Result<void> planGoingBack(ManagedCluster& cluster)
{
    if (const Result<void> present = cluster.checkAllPresent(rollingRemedy); !present)
        return present;
    Targets targets = cluster.record.activeNodes();
    BuildChooser chooser(cluster);
    QMap<QString, Build> builds;
    QStringList staying;
    for (NodeRecord& target : targets) {
        if (target.previousBuild.isEmpty()) {
            staying.append(target.name);
            continue;
        }
        target.build = std::exchange(target.previousBuild, QString());
        const Result<Build> build = chooser.known(target.server, target.build);
        if (!build)
            return std::unexpected(build.error());
        builds.insert(target.server, *build);
    }
    if (!needsRolling(rolloutOnServers(cluster, targets)) && !cluster.record.unfinished) {
        cluster.job.addNote(u"No node has a previous build."_s);
        return {};
    }
    if (!staying.isEmpty() && !cluster.record.unfinished)
        cluster.job.addNote(
            u"These nodes have no previous build, and keep theirs: %1."_s.arg(staying.join(u", "_s)));
    return planBuilds(cluster, targets, builds, cluster.record.nodes);
}

} // namespace ringmaster
