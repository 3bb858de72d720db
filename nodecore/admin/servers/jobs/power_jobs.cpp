// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/power_jobs.h"

#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/install_steps.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

Job::Task absentNodeTask(const ProcessStatus& process)
{
    return {process.node,
            process.state == ProcessStatus::State::Missing ? u"Not possible: its server does not hold it"_s
                                                           : u"Not possible: its server does not answer"_s,
            [problem = process.problem](const Step&) {
                return Result<void>(failure(ErrorCode::Unavailable, problem));
            }};
}

bool lacksSupervision(const ManagedCluster& cluster, const QString& server)
{
    const ServerFindings found = cluster.found.value(server);
    return cluster.holdsCluster(server) && found.hasSystemd &&
           (lacksTimer(cluster, server) ||
            std::ranges::any_of(cluster.record.nodesOn(server), [&](const NodeRecord& node) {
                return !cluster.processOf(node).returnsAfterReboot;
            }));
}

Result<void> admitJoinedNodes(ManagedCluster& cluster)
{
    return membersAt(cluster.job, cluster.memberUrls()).and_then([&](const ClusterSnapshot& ring) {
        for (NodeRecord& node : cluster.record.nodes) {
            const MemberSnapshot* member = findMember(ring.members, node.name);
            if (node.phase == NodeRecord::Phase::New && member != nullptr &&
                member->state == MemberState::Ready)
                node.phase = NodeRecord::Phase::Member;
        }
        return cluster.save();
    });
}

} // namespace

Result<void> planStart(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    job.add({{}, u"Bring the record on the servers up to date"_s, [&cluster](const Step&) {
                 return cluster.save().and_then([&] { return cluster.connectToNodes(); });
             }});
    QList<Job::Task> units;
    for (const QString& server : cluster.record.servers()) {
        if (lacksSupervision(cluster, server))
            units.append({server, u"Ask systemd to supervise the nodes"_s, [&cluster, server](const Step&) {
                              return superviseNodesOn(cluster, server).and_then([&] {
                                  return applySchedule(cluster, server);
                              });
                          }});
    }
    job.addTogether(units);
    bool hasNewNodes = false;
    QList<Job::Task> starts;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        using enum ProcessStatus::State;
        const ProcessStatus process = cluster.processOf(node);
        if (node.phase == NodeRecord::Phase::New && !process.hasData)
            continue;
        hasNewNodes = hasNewNodes || node.phase == NodeRecord::Phase::New;
        if (process.state == Unknown || process.state == Missing) {
            starts.append(absentNodeTask(process));
            continue;
        }
        const NodeAct act = process.state == Paused ? NodeAct::Resume : NodeAct::Start;
        const QString text = process.state == Running  ? u"Serve on %1"_s
                             : process.state == Paused ? u"Resume on %1"_s
                                                       : u"Start on %1"_s;
        starts.append({node.name, text.arg(node.server), [&cluster, node, act](const Step& step) {
                           return cluster.agent(node.server).act(node.name, act).and_then([&] {
                               return awaitNode(step, node.name, node.url(), cluster.checkOf(node.name));
                           });
                       }});
    }
    job.addTogether(starts);
    if (hasNewNodes && !cluster.record.unfinished)
        job.add({{},
                 u"Note the nodes that have joined after their job was given up"_s,
                 [&cluster](const Step&) { return admitJoinedNodes(cluster); }});
    return {};
}

Result<void> planStop(ManagedCluster& cluster)
{
    QList<Job::Task> stops;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        using enum ProcessStatus::State;
        const ProcessStatus process = cluster.processOf(node);
        if (process.state == Unknown)
            stops.append(absentNodeTask(process));
        else if (process.isAlive() || process.state == Ended)
            stops.append(
                {node.name, u"Stop on %1, and stay down"_s.arg(node.server), [&cluster, node](const Step&) {
                     return cluster.agent(node.server).act(node.name, NodeAct::Stop);
                 }});
    }
    cluster.job.addTogether(stops);
    return {};
}

} // namespace ringmaster
