// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/mend_job.h"

#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/builds.h"
#include "nodecore/admin/servers/jobs/certificate_jobs.h"
#include "nodecore/admin/servers/jobs/install_steps.h"
#include "nodecore/admin/servers/jobs/rolling_steps.h"
#include "nodecore/admin/servers/node_addresses.h"
#include "nodecore/admin/servers/record_copies.h"
#include "nodecore/admin/servers/store_remedies.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The members that these servers still hold.
QList<NodeRecord> membersToMend(const ManagedCluster& cluster, const QStringList& servers)
{
    QList<NodeRecord> nodes = cluster.record.activeNodes();
    nodes.removeIf([&](const NodeRecord& node) {
        return !servers.contains(node.server) ||
               !cluster.found.value(node.server).nodes.value(node.name).isHeld;
    });
    return nodes;
}

// Leaves out, with a note, the servers that do not answer or were wiped. Fails if none is left.
Result<QStringList> serversToMend(const ManagedCluster& cluster)
{
    const ClusterRecord& record = cluster.record;
    const QStringList& asked = cluster.job.request.nodes;
    QStringList servers;
    QStringList problems;
    for (const QString& named : asked.isEmpty() ? record.servers() : asked) {
        QList<NodeRecord> nodes = record.activeNodes();
        nodes.removeIf(
            [&](const NodeRecord& node) { return node.name != named && !record.isOn(node, named); });
        if (nodes.isEmpty())
            return std::unexpected(record.noSuchNode(named));
        for (const NodeRecord& node : std::as_const(nodes)) {
            if (node.phase != NodeRecord::Phase::Member)
                problems.append(u"%1 is not on the ring yet, and its own job installs it."_s.arg(node.name));
            else if (const ProcessStatus process = cluster.processOf(node); !process.isSeen())
                problems.append(process.problem);
            else
                servers.append(node.server);
        }
    }
    if (servers.isEmpty())
        return allOf(problems).transform([] { return QStringList(); });
    for (const QString& problem : std::as_const(problems))
        cluster.job.addNote(problem);
    servers.removeDuplicates();
    return servers;
}

Result<void> reclaimServer(const ManagedCluster& cluster, const QString& server)
{
    QStringList words{u"reclaim"_s};
    for (const NodeRecord& node : membersToMend(cluster, {server}))
        words << node.name << node.certificate;
    return cluster.agent(server).call(words).and_then([&] { return cluster.claim(server); });
}

// A folder that was locked may have the newest record.
Result<void> examineReclaimed(ManagedCluster& cluster, const QStringList& servers)
{
    for (const QString& server : servers)
        cluster.found.remove(server);
    cluster.examineKnown(servers);
    for (const QString& server : servers) {
        ServerFindings& found = cluster.found[server];
        const Result<void> taken =
            cluster.agent(server).ask({u"verify_builds"_s}).and_then([&](const ToldFacts& told) {
                found.builds.removeIf(
                    [&told](const QString& id) { return told.lines(u"altered"_s).contains(id); });
                return takeNewerCopy(cluster.record, found);
            });
        if (!taken)
            return taken;
    }
    cluster.examineKnown(cluster.record.servers());
    return {};
}

// If nobody has the node's build any more, the node gets the programs that the request names.
Result<void> addMissingBuilds(ManagedCluster& cluster, const QList<NodeRecord>& nodes)
{
    BuildChooser chooser(cluster);
    for (const NodeRecord& node : nodes) {
        if (cluster.found.value(node.server).builds.contains(node.build))
            continue;
        const Result<Build> build = node.build.startsWith("installed-"_L1)
                                        ? chooser.installedOrRequested(node.server)
                                        : chooser.known(node.server, node.build).or_else([&](const Error&) {
                                              return chooser.requested(node.server);
                                          });
        if (!build)
            return std::unexpected(build.error());
        if (build->id != node.build) {
            if (build->bundle && isOlderThanBuildOf(node, node.build.section(u'-', 0, 0), *build->bundle))
                return failure(
                    ErrorCode::Conflict,
                    u"%1 needs the build %2, which no server that answers has, and %3 is older. Name its programs with --programs or --bundle."_s
                        .arg(node.name, node.build, build->id));
            cluster.job.addNote(u"The build %1 is nowhere to be had, so %2 gets %3 for its next start."_s.arg(
                node.build, node.name, build->id));
            cluster.record.node(node.name)->build = build->id;
        }
        addUploads(cluster, {{node.server, *build}});
        cluster.found[node.server].builds.append(build->id);
    }
    return {};
}

// The members need a second or two to notice the revocation. A node that is told has its new key by then.
Result<void> replaceLostKey(ManagedCluster& cluster, const NodeRecord& node)
{
    return certifyNodes(cluster, {node.name}, NodeKeys::Replace).transform([&] {
        if (cluster.processOf(node).isAlive())
            std::ignore = cluster.agent(node.server).call({u"signal_node"_s, node.name, u"HUP"_s});
    });
}

Result<void> checkMended(const ManagedCluster& cluster, const QString& server)
{
    const ServerFindings found = cluster.agent(server).look(cluster.record.revision);
    QList<FileFlaw> left = statusOf(found, cluster.record).flaws;
    left.removeIf(needsRestart);
    if (left.isEmpty())
        return allOf({found.status.problem});
    ClusterRecord record = cluster.record;
    const Result<void> hasKey = ClusterAuthority(cluster.folder, record).checkKey();
    const bool isOfKeys = std::ranges::any_of(
        left, [](const FileFlaw& flaw) { return flaw.path.contains("/tls/node."_L1) || needsNewKey(flaw); });
    const QString remedy =
        isOfKeys && !hasKey
            ? hasKey.error().message
            : u"The account %1 cannot change that. Ask the administrator of %2 to give %3 and the units to the account, with \"chown -R\"."_s
                  .arg(found.account, server, cluster.agent(server).folder);
    return failure(ErrorCode::Unavailable, textOfFlaws(server, left) + u' ' + remedy);
}

Result<void> startMended(const Step& step, const ManagedCluster& cluster, const NodeRecord& node)
{
    Result<void> started = cluster.agent(node.server).act(node.name, NodeAct::Start).and_then([&] {
        return awaitNode(step, node.name, node.url(), cluster.checkOf(node.name));
    });
    if (started || !asksForRejoin(started.error().message))
        return started;
    cluster.job.addNote(started.error().message); // a damaged store is for another job
    return {};
}

// A clean stop moves a deleted log into the database. If that is gone too, the other replicas refill the
// node.
void addRestartOnDeletedStore(ManagedCluster& cluster, const NodeRecord& node)
{
    const NodeTurn::State state{.process = cluster.processOf(node), .isStored = true};
    const Rollout rollout{
        .members = cluster.memberUrls(),
        .turns = {{.name = node.name,
                   .url = node.url(),
                   .change = u"what is left of its store"_s,
                   .planned = state,
                   .look = [state] { return state; },
                   .store = [] { return Result<void>(); },
                   .restart = [&cluster,
                               node] { return cluster.agent(node.server).act(node.name, NodeAct::Restart); },
                   .check = cluster.checkOf(node.name)}}};
    cluster.job.add({node.name, u"Check that the others can do without it"_s,
                     [&cluster, rollout](const Step&) { return checkRolling(cluster.job, rollout); }});
    addRestarts(cluster.job, rollout, [](const Step&, const QString&, const QString& why) {
        return Error{ErrorCode::Unavailable, why};
    });
}

// A node that was stopped or paused on purpose stays so.
void addStartsOfMended(ManagedCluster& cluster, const QList<NodeRecord>& nodes)
{
    QList<Job::Task> tasks;
    QList<NodeRecord> restarting;
    for (const NodeRecord& node : nodes) {
        const ServerStatus server = cluster.found.value(node.server).status;
        const ProcessStatus process = cluster.processOf(node);
        const bool hasMoved = hasLostAddress(node, server) || listensElsewhere(node, process);
        if (hasMoved)
            cluster.job.addNote(
                u"%1 has a new address. Run \"ringctl cluster start\" next."_s.arg(node.server));
        const bool restarts = process.state == ProcessState::Running && !hasMoved &&
                              std::ranges::any_of(flawsOf(server, node.name), needsRestart);
        if (restarts)
            restarting.append(node);
        const bool starts = process.state == ProcessState::Died && !hasMoved;
        const bool serves = starts || (process.state == ProcessState::Running && !hasMoved && !restarts);
        tasks.append({node.name, starts ? u"Check its files, and start"_s : u"Check its files"_s,
                      [&cluster, node, serves](const Step& step) {
                          return checkMended(cluster, node.server).and_then([&] {
                              return serves ? startMended(step, cluster, node) : Result<void>();
                          });
                      }});
    }
    cluster.job.addTogether(tasks);
    for (const NodeRecord& node : std::as_const(restarting))
        addRestartOnDeletedStore(cluster, node);
}

Result<void> addMending(ManagedCluster& cluster, const QStringList& servers)
{
    Job& job = cluster.job;
    const QList<NodeRecord> nodes = membersToMend(cluster, servers);
    if (const Result<void> chosen = addMissingBuilds(cluster, nodes); !chosen)
        return chosen;
    job.add({{}, u"Write the record, the scripts and the settings"_s, [&cluster](const Step&) {
                 return cluster.save().and_then([&] { return cluster.connectToNodes(); });
             }});
    addDueCertificates(cluster);
    for (const NodeRecord& node : nodes) {
        if (!cluster.found.value(node.server).nodes.value(node.name).hasKey && cluster.authority().checkKey())
            job.add({node.name, u"Make a new key, and revoke the lost one"_s,
                     [&cluster, node](const Step&) { return replaceLostKey(cluster, node); }});
    }
    QList<Job::Task> units;
    for (const QString& server : servers) {
        if (cluster.found.value(server).hasSystemd)
            units.append({server, u"Ask systemd to supervise the nodes"_s, [&cluster, server](const Step&) {
                              return superviseNodesOn(cluster, server).and_then([&] {
                                  return applySchedule(cluster, server);
                              });
                          }});
    }
    job.addTogether(units);
    addStartsOfMended(cluster, nodes);
    return {};
}

} // namespace

Result<void> planMending(ManagedCluster& cluster)
{
    const Result<QStringList> servers = serversToMend(cluster);
    if (!servers)
        return std::unexpected(servers.error());
    QList<Job::Task> reclaims;
    for (const QString& server : *servers) {
        if (const QList<FileFlaw> flaws = statusOf(cluster.found.value(server), cluster.record).flaws;
            !flaws.isEmpty())
            cluster.job.addNote(textOfFlaws(server, flaws));
        cluster.found[server].clusterId.clear(); // its step locks the server, when the folder can be written
        reclaims.append({server, u"Restore the modes and the marks"_s,
                         [&cluster, server](const Step&) { return reclaimServer(cluster, server); }});
    }
    cluster.job.addTogether(reclaims);
    cluster.job.add(
        {{}, u"Check the programs, and plan what to make anew"_s, [&cluster, named = *servers](const Step&) {
             return examineReclaimed(cluster, named).and_then([&] { return addMending(cluster, named); });
         }});
    cluster.job.addNote(u"No store is set aside."_s);
    return {};
}

} // namespace ringmaster
