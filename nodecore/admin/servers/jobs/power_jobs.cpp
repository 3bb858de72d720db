// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/power_jobs.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/certificate_jobs.h"
#include "nodecore/admin/servers/jobs/install_steps.h"
#include "nodecore/admin/servers/jobs/managed_cluster.h"
#include "nodecore/admin/servers/node_addresses.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The interface of a private network may only be late. Its nodes must not move to the one for ssh then, where
// strangers may reach them.
bool mayFollowSsh(const ManagedCluster& cluster, const NodeRecord& node)
{
    const bool hasNetworkOfItsOwn =
        std::ranges::any_of(cluster.record.activeNodes(), [&cluster](const NodeRecord& other) {
            const ServerStatus server = cluster.found.value(other.server).status;
            return server.answers && mayHaveAddress(server, other.address) &&
                   other.address != server.reachedAt;
        });
    const QString reachedAt = cluster.found.value(node.server).status.reachedAt;
    return !hasNetworkOfItsOwn && (isPublicAddress(node.address) || !isPublicAddress(reachedAt));
}

// addresses: of the request. present: the node's.
Result<QString> nextAddressOf(const ManagedCluster& cluster, const NodeRecord& node,
                              const QMap<QString, QString>& addresses, const QString& present)
{
    const ServerStatus server = cluster.found.value(node.server).status;
    const QString typed =
        addresses.value(node.server, addresses.value(cluster.record.sshNameOf(node.server)));
    if (const QString named = numericAddressOf(typed, server); !named.isEmpty()) {
        if (mayHaveAddress(server, named))
            return named;
        return failure(ErrorCode::Conflict,
                       u"%1 does not have the address %2. Name one of its own: %3."_s.arg(
                           node.server, named, server.addresses.join(u", "_s)));
    }
    if (present.isEmpty() || mayHaveAddress(server, present))
        return present;
    if (const QString successor = successorOfAddress(present, server); !successor.isEmpty())
        return successor;
    const bool followsSsh =
        present == node.address && !server.reachedAt.isEmpty() && mayFollowSsh(cluster, node);
    return followsSsh ? server.reachedAt : present;
}

QString lostAddressProblem(const NodeRecord& node, const ServerStatus& server)
{
    const bool isOfPeers = mayHaveAddress(server, node.address);
    return u"%1 has no address in the network of %2. Bring that network up, or choose one of %3 with \"ringctl cluster start --%4 %1=ADDRESS\"."_s
        .arg(node.server, isOfPeers ? node.peerHost : node.address, server.addresses.join(u", "_s),
             isOfPeers ? u"peer-address"_s : u"address"_s);
}

Result<void> checkServersOfAddresses(const ManagedCluster& cluster)
{
    const JobRequest& request = cluster.job.request;
    const ClusterRecord& record = cluster.record;
    for (const QString& server : request.addresses.keys() + request.peerAddresses.keys()) {
        if (std::ranges::none_of(record.activeNodes(),
                                 [&](const NodeRecord& node) { return record.isOn(node, server); }))
            return failure(ErrorCode::Malformed,
                           u"An address is given for \"%1\", which is not one of the servers %2."_s.arg(
                               server, record.servers().join(u", "_s)));
    }
    return {};
}

// Gives nodes other addresses on their servers, as part of the job Start.
// Changes the record: a node gets the addresses that the request names, or those that its server has instead
// of the lost ones. Returns why a node that must move cannot, by node.
[[nodiscard]] Result<QMap<QString, QString>> moveToNewAddresses(ManagedCluster& cluster)
{
    if (const Result<void> known = checkServersOfAddresses(cluster); !known)
        return std::unexpected(known.error());
    const JobRequest& request = cluster.job.request;
    const Result<void> hasKey = cluster.authority().checkKey();
    QMap<QString, QString> problems;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        if (!cluster.holdsCluster(node.server))
            continue;
        const Result<QString> address = nextAddressOf(cluster, node, request.addresses, node.address);
        const Result<QString> peerHost = nextAddressOf(cluster, node, request.peerAddresses, node.peerHost);
        if (!address || !peerHost)
            return std::unexpected(address ? peerHost.error() : address.error());
        NodeRecord moved = node;
        moved.address = *address;
        moved.peerHost = *peerHost == *address ? QString() : *peerHost;
        if (const ServerStatus server = cluster.found.value(node.server).status;
            hasLostAddress(moved, server)) {
            problems.insert(node.name, lostAddressProblem(moved, server));
            continue;
        }
        if (moved == node)
            continue;
        const QString problem = hasKey ? cluster.whyUnchangeable(node) : hasKey.error().message;
        if (!problem.isEmpty()) {
            problems.insert(node.name, u"%1 cannot move to %2. %3"_s.arg(node.name, *address, problem));
            continue;
        }
        *cluster.record.node(node.name) = moved;
        if (moved.address != node.address)
            cluster.job.addNote(
                u"%1 moves from %2 to %3. Tell its clients."_s.arg(node.server, node.address, moved.address));
        if (moved.peerHost != node.peerHost)
            cluster.job.addNote(
                u"The other nodes then reach %1 at %2."_s.arg(node.name, moved.peerAddress()));
    }
    return problems;
}

Job::Task absentNodeTask(const ProcessStatus& process)
{
    return {process.node,
            process.state == ProcessState::Missing ? u"Not possible: its server does not hold it"_s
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

// An unfinished job admits its own nodes.
bool awaitsAdmission(const ManagedCluster& cluster, const NodeRecord& node)
{
    return node.phase == NodeRecord::Phase::New && (node.isRefilled || !cluster.record.unfinished);
}

Result<void> admitJoinedNodes(ManagedCluster& cluster, QStringList nodes)
{
    QList<QUrl> urls = cluster.memberUrls();
    // A node that has just started knows its own state before the others do.
    urls.prepend(cluster.record.node(nodes.first())->url());
    return membersAt(cluster.job, urls).and_then([&](const ClusterSnapshot& ring) {
        nodes.removeIf([&ring](const QString& name) {
            const MemberSnapshot* member = findMember(ring.members, name);
            return member == nullptr || member->state != MemberState::Ready;
        });
        return admitNodes(cluster, nodes);
    });
}

Job::Task startTask(const ManagedCluster& cluster, const NodeRecord& node, NodeAct act, const QString& text)
{
    return {node.name, text, [&cluster, node, act](const Step& step) {
                return cluster.agent(node.server).act(node.name, act).and_then([&] {
                    return awaitNode(step, node.name, node.url(), cluster.checkOf(node.name));
                });
            }};
}

struct StartTasks {
    QList<Job::Task> together;
    QList<Job::Task> inTurn; // restarts of nodes that may serve
    QList<Job::Task> impossible;
    QStringList toAdmit;
};

void addStartOf(ManagedCluster& cluster, const NodeRecord& before, StartTasks& tasks)
{
    using enum ProcessState;
    const NodeRecord& node = *cluster.record.node(before.name);
    const ProcessStatus process = cluster.processOf(node);
    if (node.phase == NodeRecord::Phase::New && !node.isRefilled && !process.hasData)
        return;
    if (process.state == Unknown || process.state == Missing)
        return tasks.impossible.append(absentNodeTask(process));
    const CertificateState certificate =
        stateOfCertificate(process.certificate, cluster.record, QDateTime::currentDateTimeUtc());
    if (certificate == CertificateState::Foreign && !holdsAuthority(cluster.folder))
        return tasks.impossible.append({node.name, u"Not possible: it needs a new certificate"_s,
                                        [&cluster](const Step&) { return cluster.authority().checkKey(); }});
    if (awaitsAdmission(cluster, node))
        tasks.toAdmit.append(node.name);
    // A node answers to a new DNS name only after a restart.
    const bool getsHost = lacksHostOf(cluster, node) && holdsAuthority(cluster.folder) &&
                          cluster.whyUnchangeable(node).isEmpty();
    if (process.isAlive() && (listensElsewhere(node, process) || getsHost)) {
        const bool mayServe = !hasLostAddress(before, cluster.found.value(node.server).status);
        (mayServe ? tasks.inTurn : tasks.together)
            .append(startTask(cluster, node, NodeAct::Restart,
                              u"Restart on %1 at %2"_s.arg(node.server, node.url().authority())));
    } else if (process.state == Paused) {
        tasks.together.append(startTask(cluster, node, NodeAct::Resume, u"Resume on "_s + node.server));
    } else {
        tasks.together.append(
            startTask(cluster, node, NodeAct::Start,
                      (process.state == Running ? u"Serve on "_s : u"Start on "_s) + node.server));
    }
}

} // namespace

Result<void> planStart(ManagedCluster& cluster)
{
    Job& job = cluster.job;
    const QList<NodeRecord> before = cluster.record.activeNodes();
    const Result<QMap<QString, QString>> unmoved = moveToNewAddresses(cluster);
    if (!unmoved)
        return std::unexpected(unmoved.error());
    addDueCertificates(cluster);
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
    StartTasks tasks;
    for (const NodeRecord& node : before) {
        if (const QString problem = unmoved->value(node.name); !problem.isEmpty())
            tasks.impossible.append({node.name, u"Not possible: it cannot get its new address"_s,
                                     [problem](const Step&) { return allOf({problem}); }});
        else
            addStartOf(cluster, node, tasks);
    }
    job.addTogether(tasks.together);
    for (const Job::Task& restart : std::as_const(tasks.inTurn))
        job.add(restart);
    if (!tasks.toAdmit.isEmpty())
        job.add(
            {{},
             u"Note the nodes that have joined meanwhile"_s,
             [&cluster, nodes = tasks.toAdmit](const Step&) { return admitJoinedNodes(cluster, nodes); }});
    if (!cluster.record.unfinished)
        addMoveOfSchedule(cluster);
    job.addTogether(tasks.impossible); // last, so that all else is done
    return {};
}

Result<void> planStop(ManagedCluster& cluster)
{
    QList<Job::Task> stops;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        using enum ProcessState;
        const ProcessStatus process = cluster.processOf(node);
        if (process.state == Unknown)
            stops.append(absentNodeTask(process));
        else if (process.isAlive() || process.state == Died)
            stops.append(
                {node.name, u"Stop on %1, and stay down"_s.arg(node.server), [&cluster, node](const Step&) {
                     return cluster.agent(node.server).act(node.name, NodeAct::Stop);
                 }});
    }
    cluster.job.addTogether(stops);
    return {};
}

} // namespace ringmaster
