// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/rolling_jobs.h"

#include "nodecore/admin/rolling/finalize.h"
#include "nodecore/admin/servers/jobs/install_steps.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/admin/servers/node_settings.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

const QString rollingRemedy = u"This job needs all servers. Replace or retire one that is lost."_s;

// The node as it is to be, for each node that is not retired.
using Targets = QList<NodeRecord>;

bool staysDown(const ProcessStatus& process)
{
    return process.state == ProcessStatus::State::Stopped || process.state == ProcessStatus::State::Killed;
}

bool runsAs(const ServerFindings& server, const NodeRecord& target)
{
    const NodeFindings node = server.nodes.value(target.name);
    return node.process.isAlive() && node.generation == generationOf(target);
}

// Only a node that serves is waited for before its restart: the cluster already does without any other.
Result<void> bringTo(const Step& step, ManagedCluster& cluster, const NodeRecord& target,
                     bool mayServe = true)
{
    const ServerFindings now = cluster.agent(target.server).look(cluster.record.revision);
    const ProcessStatus process = now.processOf(target.name, cluster.record.id);
    if (!now.status.answers)
        return failure(ErrorCode::Unavailable, process.problem);
    const auto store = [&] {
        NodeRecord& node = *cluster.record.node(target.name);
        return std::exchange(node, target) == target ? Result<void>() : cluster.save();
    };
    const auto restart = [&] {
        return store().and_then(
            [&] { return cluster.agent(target.server).act(target.name, NodeAct::Restart); });
    };
    const ProcessCheck check = cluster.checkOf(target.name);
    const auto await = [&] { return awaitNode(step, target.name, target.url(), check); };
    if (staysDown(process))
        return store();
    if (runsAs(now, target))
        return store().and_then(await);
    if (!process.isAlive() || !mayServe)
        return restart().and_then(await);
    return restartInTurn(
        step, cluster.memberUrls(),
        {.name = target.name, .url = target.url(), .replaceProcess = restart, .check = check});
}

// Returns false if every node is as it is to be.
bool needsRolling(const ManagedCluster& cluster, const Targets& targets)
{
    return std::ranges::any_of(targets, [&](const NodeRecord& target) {
        return *cluster.record.node(target.name) != target ||
               !(staysDown(cluster.processOf(target)) || runsAs(cluster.found.value(target.server), target));
    });
}

Result<void> checkRolling(const ManagedCluster& cluster, const Targets& targets)
{
    QStringList restarting;
    QStringList stopped;
    for (const NodeRecord& target : targets) {
        const ProcessStatus process = cluster.processOf(target);
        if (process.state == ProcessStatus::State::Paused)
            return failure(ErrorCode::Conflict, u"%1 is paused. Resume it first."_s.arg(target.name));
        if (process.isAlive() && !runsAs(cluster.found.value(target.server), target))
            restarting.append(target.name);
        if (staysDown(process))
            stopped.append(target.name);
    }
    return cluster.connectToNodes().and_then(
        [&] { return checkRollingRestart(cluster.job, cluster.memberUrls(), restarting, stopped); });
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

// recover: called with the problem if the node does not return; it returns the job's error.
void addRestarts(ManagedCluster& cluster, Targets targets,
                 const std::function<QString(const NodeRecord&)>& change,
                 const std::function<Error(const Step&, const NodeRecord&, const QString&)>& recover)
{
    // The others can restart only when those that have ended are back.
    std::ranges::stable_partition(targets, [&](const NodeRecord& node) {
        return cluster.processOf(node).state == ProcessStatus::State::Ended;
    });
    for (const NodeRecord& target : std::as_const(targets)) {
        const QString text = staysDown(cluster.processOf(target)) ? u"Stay down, and start later with %1"_s
                             : runsAs(cluster.found.value(target.server), target) ? u"Serve with %1"_s
                                                                                  : u"Restart with %1"_s;
        cluster.job.add(
            {target.name, text.arg(change(target)), [&cluster, target, recover](const Step& step) {
                 return bringTo(step, cluster, target).map_error([&](const Error& error) {
                     return error.code == ErrorCode::PreconditionFailed ? recover(step, target, error.message)
                                                                        : error;
                 });
             }});
    }
}

Error takeSettingsBack(const Step& step, ManagedCluster& cluster, const NodeRecord& failed,
                       const QString& why)
{
    Targets earlier = cluster.record.activeNodes();
    std::ranges::stable_partition(earlier, [&](const NodeRecord& node) { return node.name == failed.name; });
    Result<void> undone;
    for (NodeRecord& node : earlier) {
        const bool hasChanged =
            std::exchange(node.settings, cluster.record.settings) != cluster.record.settings;
        if (undone && hasChanged)
            undone = bringTo(step, cluster, node, node.name != failed.name);
    }
    if (undone) {
        cluster.record.unfinished.reset();
        undone = cluster.save();
    }
    return {ErrorCode::Unavailable,
            undone ? u"%1\n\nThe change was taken back: all nodes have their previous settings."_s.arg(why)
                   : u"%1\n\nThe change could not be taken back. %2"_s.arg(why, undone.error().message)};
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
    if (const auto checked = allOf(problems).and_then([&] { return checkRolling(cluster, targets); });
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
    const auto recover = [&cluster, before = cluster.record](const Step& step, const NodeRecord& failed,
                                                             const QString& why) {
        NodeRecord earlier = *before.node(failed.name);
        if (earlier.build == failed.build &&
            !earlier.previousBuild.isEmpty()) // an earlier run has changed it
            earlier.build = earlier.previousBuild;
        const Result<void> back = bringTo(step, cluster, earlier, false);
        return Error{ErrorCode::Unavailable,
                     back ? u"%1\n\n%2 runs its previous build again."_s.arg(why, failed.name) : why};
    };
    addRestarts(
        cluster, targets, [](const NodeRecord& target) { return target.build; }, recover);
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
    if (!needsRolling(cluster, targets) && settings == cluster.record.settings)
        return {};
    const Result<void> checked =
        allOf(problems)
            .and_then([&] {
                return checkTargets(cluster, targets).map_error([](const Error& error) {
                    return Error{error.code == ErrorCode::Conflict ? ErrorCode::Malformed : error.code,
                                 error.message};
                });
            })
            .and_then([&](int) { return checkRolling(cluster, targets); });
    if (!checked)
        return checked;
    addRestarts(
        cluster, targets, [&request](const NodeRecord&) { return settingsText(request); },
        [&cluster](const Step& step, const NodeRecord& failed, const QString& why) {
            return takeSettingsBack(step, cluster, failed, why);
        });
    cluster.job.add({{}, u"Keep the settings, also for further nodes"_s, [&cluster, settings](const Step&) {
                         cluster.record.settings = settings;
                         return cluster.save();
                     }});
    return {};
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
            return tl::make_unexpected(build.error());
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
    if (!needsRolling(cluster, targets) && !cluster.record.unfinished) {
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
    for (NodeRecord& target : targets) {
        if (target.previousBuild.isEmpty())
            continue;
        target.build = std::exchange(target.previousBuild, QString());
        const Result<Build> build = chooser.known(target.server, target.build);
        if (!build)
            return tl::make_unexpected(build.error());
        builds.insert(target.server, *build);
    }
    if (!needsRolling(cluster, targets) && !cluster.record.unfinished) {
        cluster.job.addNote(u"No node has a previous build."_s);
        return {};
    }
    return planBuilds(cluster, targets, builds, cluster.record.nodes);
}

QString settingsText(const JobRequest& request)
{
    QStringList parts;
    for (const auto& [name, value] : request.settings.asKeyValueRange())
        parts.append(u"%1 = %2"_s.arg(name, value));
    for (const QString& name : request.unset)
        parts.append(u"%1 as by default"_s.arg(name));
    return parts.isEmpty() ? u"the cluster's settings"_s : parts.join(u", "_s);
}

} // namespace ringmaster
