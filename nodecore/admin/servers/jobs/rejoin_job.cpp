// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/rejoin_job.h"

#include "nodecore/admin/servers/jobs/loss_risk.h"
#include "nodecore/admin/servers/jobs/refill_steps.h"
#include "nodecore/admin/servers/store_remedies.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds restartTimeout{150};

Result<void> startWithRemedy(const Step& step, Job& job, const RejoiningNode& node)
{
    const auto await = [&] { return awaitNode(step, node.name, node.url, node.check); };
    const Result<void> started = node.restart(optionOf(job.request.storeRemedy)).and_then(await);
    if (started || !declinesRejoin(started.error().message))
        return started;
    job.addNote(u"%1 accepts its store, so nothing was set aside."_s.arg(node.name));
    return node.restart({}).and_then(await);
}

RejoiningNode rejoiningNodeOf(const ManagedCluster& cluster, const NodeRecord& node)
{
    const auto restart = [&cluster, node](const QString& option) {
        const ServerAgent server = cluster.agent(node.server);
        if (option.isEmpty())
            return server.act(node.name, NodeAct::Restart);
        return server.call({u"start_once_with"_s, node.name, option}, {.timeout = restartTimeout});
    };
    return {.name = node.name,
            .url = node.url(),
            .startsAlone = cluster.processOf(node).isAlive(),
            .restart = restart,
            .check = cluster.checkOf(node.name)};
}

Result<QStringList> nodesToRejoin(const ManagedCluster& cluster)
{
    QStringList names;
    for (const QString& named : std::as_const(cluster.job.request.nodes)) {
        QList<NodeRecord> nodes = cluster.record.activeNodes();
        nodes.removeIf(
            [&](const NodeRecord& node) { return node.name != named && !cluster.record.isOn(node, named); });
        if (nodes.isEmpty())
            return std::unexpected(cluster.record.noSuchNode(named));
        for (const NodeRecord& node : std::as_const(nodes)) {
            if (const QString problem = cluster.whyUnchangeable(node); !problem.isEmpty())
                return failure(ErrorCode::Unavailable, problem);
            // A node may take a store that it cannot open for a damaged one.
            if (const QString problem = cluster.found.value(node.server).problemOfFiles(node.name);
                !problem.isEmpty())
                return failure(ErrorCode::Conflict, problem + u" Do that first. Nothing was set aside."_s);
            names.append(node.name);
        }
    }
    names.removeDuplicates();
    return names;
}

} // namespace

void addRejoins(Job& job, const QList<RejoiningNode>& nodes)
{
    QList<Job::Task> together;
    QList<Job::Task> inTurn;
    for (const RejoiningNode& node : nodes)
        (node.startsAlone ? inTurn : together)
            .append({node.name, u"Start once with --"_s + optionOf(job.request.storeRemedy),
                     [&job, node](const Step& step) { return startWithRemedy(step, job, node); }});
    job.addTogether(together);
    for (const Job::Task& restart : std::as_const(inTurn))
        job.add(restart);
    job.addNote(noteOf(job.request.storeRemedy));
}

Result<void> planRejoin(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    const Result<QStringList> names = nodesToRejoin(cluster);
    if (!names)
        return std::unexpected(names.error());
    std::ignore = cluster.connectToNodes(); // the job can be planned without the nodes
    if (job.request.storeRemedy == StoreRemedy::Rejoin) {
        if (const Result<void> stays = checkSomeMemberStays(cluster, *names); !stays)
            return stays;
        noteRiskOfLoss(cluster, membersAt(job, cluster.memberUrls()).value_or(ClusterSnapshot()), *names);
    }
    job.add({{}, u"Bring the record on the servers up to date"_s, [&cluster](const Step&) {
                 return cluster.save().and_then([&] { return cluster.connectToNodes(); });
             }});
    QList<RejoiningNode> nodes;
    for (const QString& name : *names)
        nodes.append(rejoiningNodeOf(cluster, *cluster.record.node(name)));
    addRejoins(job, nodes);
    addWaitForRefill(cluster, *names);
    return {};
}

} // namespace ringmaster
