// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/refill_steps.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/jobs/backup_jobs.h"
#include "nodecore/admin/servers/jobs/former_places.h"
#include "nodecore/admin/servers/jobs/loss_risk.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/admin/servers/store_remedies.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/store_words.h"

#include <QDeadlineTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds clearNodeTimeout{150};

QString refillWaitsNote(const QStringList& down)
{
    return u"The refill is complete only when %1 can be compared too. Start or replace what is down."_s.arg(
        down.join(u", "_s));
}

bool awaitsAcceptance(const Step& step, const NodeRecord& node)
{
    NodeClient client({node.url()});
    const auto store = step.job().await<QJsonObject>(
        [&](QObject* context, auto done) { client.json(route::store, context, done); });
    return store && store->value(store_word::awaitsAcceptance).toBool();
}

Result<void> awaitRefill(const Step& step, const ManagedCluster& cluster, const NodeRecord& node)
{
    QDeadlineTimer giveUp(cluster.job.waits.missingMember);
    do {
        if (awaitsAcceptance(step, node)) {
            cluster.job.addNote(
                u"All replicas of some keys are lost. Run \"ringctl cluster accept-loss\", and restore a backup."_s);
            return {};
        }
        const Result<ClusterSnapshot> ring = membersAt(step.job(), {node.url()});
        const MemberList members = ring.value_or(ClusterSnapshot()).members;
        if (const MemberSnapshot* own = findMember(members, node.name); own != nullptr && !own->isBeingFilled)
            return {};
        if (ring && membersDown(members).isEmpty())
            giveUp.setRemainingTime(cluster.job.waits.missingMember);
        if (giveUp.hasExpired())
            return ring.transform(
                [&](const ClusterSnapshot&) { cluster.job.addNote(refillWaitsNote(membersDown(members))); });
        step.report(u"The other members refill %1."_s.arg(node.name));
    } while (step.pause(std::chrono::milliseconds(250)));
    return jobInterrupted();
}

// The new server may have a process, a key and data of that name from an earlier time.
void addClearingOfNewPlace(ManagedCluster& cluster, const NodeRecord& node)
{
    const ServerFindings found = cluster.found.value(node.server);
    const QByteArray key = keyDigestOf(node.certificate);
    const bool isCertified = std::ranges::none_of(cluster.record.formerPlaces, [&](const NodeRecord& former) {
        return former.name == node.name && keyDigestOf(former.certificate) == key;
    });
    if (isCertified || (!found.nodes.contains(node.name) && !found.entries.contains(node.name)))
        return;
    cluster.found[node.server].nodes.remove(node.name);
    cluster.job.add(
        {node.name, u"Set aside what %1 has of it"_s.arg(node.server), [&cluster, node](const Step&) {
             return cluster.agent(node.server)
                 .call({u"clear_node"_s, node.name}, {.timeout = clearNodeTimeout});
         }});
}

void addStartsOfRefilled(ManagedCluster& cluster, const QStringList& nodes)
{
    QList<Job::Task> starts;
    for (const QString& name : nodes) {
        const NodeRecord node = *cluster.record.node(name);
        const auto start = [&cluster, node](const Step& step) {
            return cluster.connectToNodes()
                .and_then([&] { return cluster.agent(node.server).act(node.name, NodeAct::Start); })
                .and_then([&] { return awaitNode(step, node.name, node.url(), cluster.checkOf(node.name)); });
        };
        starts.append(
            {name, u"Start on %1 at %2, and take its place again"_s.arg(node.server, node.url().authority()),
             start});
    }
    cluster.job.addTogether(starts);
    cluster.job.add({{}, u"Keep the record on each server"_s, [&cluster, nodes](const Step&) {
                         return admitNodes(cluster, nodes);
                     }});
}

} // namespace

Result<void> addRefill(ManagedCluster& cluster, const ClusterSnapshot& ring,
                       const QMap<QString, QString>& servers)
{
    noteRiskOfLoss(cluster, ring, servers.keys());
    const Result<Newcomers> newcomers = relocateNodes(cluster, servers);
    if (!newcomers)
        return std::unexpected(newcomers.error());
    QList<NodeRecord> formerPlaces = cluster.record.formerPlaces;
    formerPlaces.removeIf([&servers](const NodeRecord& place) { return !servers.contains(place.name); });
    for (const QString& name : newcomers->nodes)
        addClearingOfNewPlace(cluster, *cluster.record.node(name));
    addInstallation(cluster, *newcomers,
                    [&] { addClearingOfFormerPlaces(cluster, formerPlaces, NodeData::Keep); });
    addStartsOfRefilled(cluster, newcomers->nodes);
    addMoveOfSchedule(cluster);
    addWaitForRefill(cluster, newcomers->nodes);
    if (const QString shared = problemOfSharedServers(cluster.record.activeNodes(), ring.replicas);
        !shared.isEmpty())
        cluster.job.addNote(shared);
    return {};
}

void addWaitForRefill(ManagedCluster& cluster, const QStringList& nodes)
{
    QStringList down;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        const bool isOnRing = node.phase == NodeRecord::Phase::Member || node.isRefilled;
        if (isOnRing && !nodes.contains(node.name) && cluster.processOf(node).state != ProcessState::Running)
            down.append(node.name);
    }
    if (!down.isEmpty())
        return cluster.job.addNote(refillWaitsNote(down));
    QList<Job::Task> waits;
    for (const QString& name : nodes)
        waits.append({name, u"Get its keys from the other replicas"_s,
                      [&cluster, node = *cluster.record.node(name)](const Step& step) {
                          return awaitRefill(step, cluster, node);
                      }});
    cluster.job.addTogether(waits);
}

QStringList emptyMembersBesides(const ClusterSnapshot& ring, const QStringList& nodes)
{
    QStringList empty;
    for (const MemberSnapshot& member : ring.members) {
        if (member.isEmptied && !hasLeftRing(member) && !nodes.contains(member.name))
            empty.append(member.name);
    }
    return empty;
}

Result<ClusterSnapshot> awaitOtherRefills(const Step& step, const ManagedCluster& cluster,
                                          const QStringList& nodes)
{
    QDeadlineTimer giveUp(cluster.job.waits.missingMember);
    do {
        const Result<ClusterSnapshot> ring = membersAt(step.job(), cluster.memberUrls());
        const QStringList empty = emptyMembersBesides(ring.value_or(ClusterSnapshot()), nodes);
        if (ring && empty.isEmpty())
            return ring;
        const bool mayEnd = ring && membersDown(ring->members).isEmpty() &&
                            std::ranges::none_of(empty, [&](const QString& name) {
                                const NodeRecord* node = cluster.record.node(name);
                                return node == nullptr || awaitsAcceptance(step, *node);
                            });
        if (mayEnd)
            giveUp.setRemainingTime(cluster.job.waits.missingMember);
        if (giveUp.hasExpired())
            return ring.and_then([&](const ClusterSnapshot&) -> Result<ClusterSnapshot> {
                return failure(
                    ErrorCode::Unavailable,
                    u"The refill of %1 does not end, so %2 may have the last copy of some writes, and stays. \"ringctl health\" says what the refill waits for."_s
                        .arg(empty.join(u", "_s), nodes.join(u", "_s)));
            });
        if (ring)
            step.report(u"The other members refill %1."_s.arg(empty.join(u", "_s)));
    } while (step.pause(std::chrono::milliseconds(250)));
    return jobInterrupted();
}

Result<void> checkSomeMemberStays(const ManagedCluster& cluster, const QStringList& emptied)
{
    const bool stays = std::ranges::any_of(cluster.record.activeNodes(), [&](const NodeRecord& node) {
        return node.phase == NodeRecord::Phase::Member && !emptied.contains(node.name) &&
               cluster.processOf(node).state == ProcessState::Running;
    });
    return stays ? Result<void>() : nobodyCouldRefill(emptied);
}

} // namespace ringmaster
