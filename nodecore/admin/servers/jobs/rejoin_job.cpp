// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/rejoin_job.h"

#include "nodecore/admin/servers/jobs/loss_risk.h"
#include "nodecore/admin/servers/jobs/refill_steps.h"
#include "nodecore/admin/servers/store_remedies.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds restartTimeout{150};

Result<void> startOnceWith(const Step& step, const ManagedCluster& cluster, const NodeRecord& node)
{
    const ServerAgent server = cluster.agent(node.server);
    const auto await = [&] { return awaitNode(step, node.name, node.url(), cluster.checkOf(node.name)); };
    const QStringList words{u"start_once_with"_s, node.name, optionOf(cluster.job.request.storeRemedy)};
    const Result<void> started = server.call(words, {.timeout = restartTimeout}).and_then(await);
    if (started || !declinesRejoin(started.error().message))
        return started;
    cluster.job.addNote(u"%1 accepts its store, so nothing was set aside."_s.arg(node.name));
    return server.act(node.name, NodeAct::Start).and_then(await);
}

} // namespace

Result<void> planRejoin(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    QStringList names;
    QList<Job::Task> starts;
    for (const QString& named : std::as_const(job.request.nodes)) {
        QList<NodeRecord> nodes = cluster.record.activeNodes();
        nodes.removeIf(
            [&](const NodeRecord& node) { return node.name != named && !cluster.record.isOn(node, named); });
        if (nodes.isEmpty())
            return tl::make_unexpected(cluster.record.noSuchNode(named));
        for (const NodeRecord& node : std::as_const(nodes)) {
            if (const QString problem = cluster.whyUnchangeable(node); !problem.isEmpty())
                return failure(ErrorCode::Unavailable, problem);
            if (names.contains(node.name))
                continue;
            names.append(node.name);
            starts.append(
                {node.name, u"Start on %1 with --%2"_s.arg(node.server, optionOf(job.request.storeRemedy)),
                 [&cluster, node](const Step& step) { return startOnceWith(step, cluster, node); }});
        }
    }
    std::ignore = cluster.connectToNodes(); // the job can be planned without the nodes
    job.add({{}, u"Bring the record on the servers up to date"_s, [&cluster](const Step&) {
                 return cluster.save().and_then([&] { return cluster.connectToNodes(); });
             }});
    job.addTogether(starts);
    job.addNote(noteOf(job.request.storeRemedy));
    if (job.request.storeRemedy == StoreRemedy::Rejoin)
        noteRiskOfLoss(cluster, membersAt(job, cluster.memberUrls()).value_or(ClusterSnapshot()), names);
    addWaitForRefill(cluster, names);
    return {};
}

} // namespace ringmaster
