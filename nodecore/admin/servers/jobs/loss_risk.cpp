// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/loss_risk.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// A node that is, or was, a replica of keys.
struct Holder {
    enum class Data { Present, Away, Lost };

    QString name;
    QString zone;
    Data data = Data::Present;
};

Holder::Data dataOf(const MemberSnapshot& member)
{
    using enum Holder::Data;
    return member.isBeingFilled ? Lost : member.reachable ? Present : Away;
}

// Returns how many replicas of one key these nodes can hold. The replicas are in different zones, as far as
// there are enough.
qsizetype mostReplicasOn(const QList<Holder>& holders, const QStringList& nodes, int replicas)
{
    QSet<QString> all;
    QSet<QString> theirs;
    for (const Holder& node : holders) {
        const QString zone = node.zone.isEmpty() ? u' ' + node.name : node.zone;
        all.insert(zone);
        if (nodes.contains(node.name))
            theirs.insert(zone);
    }
    return all.size() < replicas ? nodes.size() : theirs.size();
}

void noteRisk(Job& job, const QList<Holder>& holders, const QStringList& givenUp, int replicas, int quorum)
{
    QStringList lost = givenUp;
    QStringList down;
    for (const Holder& node : holders) {
        if (!givenUp.contains(node.name) && node.data != Holder::Data::Present)
            (node.data == Holder::Data::Lost ? lost : down).append(node.name);
    }
    if (mostReplicasOn(holders, lost, replicas) >= quorum)
        job.addNote(
            u"Acknowledged writes may be lost: a write needs W=%1 nodes, and this gives up those that have reached only %2. A backup brings back what it has."_s
                .arg(quorum)
                .arg(lost.join(u", "_s)));
    else if (mostReplicasOn(holders, lost + down, replicas) >= quorum)
        job.addNote(
            u"Acknowledged writes may be lost unless the data of %1 returns: some may be only there and on %2."_s
                .arg(down.join(u", "_s), lost.join(u", "_s)));
}

int replicasOf(const ClusterRecord& record, const ClusterSnapshot& ring)
{
    const int known = ring.replicas > 0 ? ring.replicas : record.settings.value(u"replicas"_s).toInt();
    return known > 0 ? known : defaultReplicasOf(record.activeNodes().size());
}

} // namespace

int writeQuorumOf(const ClusterRecord& record, const ClusterSnapshot& ring)
{
    const int known =
        ring.writeQuorum > 0 ? ring.writeQuorum : record.settings.value(u"write-quorum"_s).toInt();
    return known > 0 ? known : replicasOf(record, ring) / 2 + 1;
}

void noteRiskOfLoss(ManagedCluster& cluster, const ClusterSnapshot& ring, const QStringList& givenUp)
{
    using enum Holder::Data;
    QList<Holder> holders;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        if (node.phase == NodeRecord::Phase::New && !node.isRefilled && !givenUp.contains(node.name))
            continue;
        const ProcessStatus process = cluster.processOf(node);
        Holder holder{.name = node.name, .zone = node.zone, .data = process.isAlive() ? Present : Away};
        if (process.state == ProcessState::Missing)
            holder.data = Lost;
        else if (const MemberSnapshot* member = findMember(ring.members, node.name))
            holder.data = dataOf(*member);
        holders.append(holder);
    }
    noteRisk(cluster.job, holders, givenUp, replicasOf(cluster.record, ring),
             writeQuorumOf(cluster.record, ring));
}

void noteRiskOfLoss(Job& job, const ClusterSnapshot& ring, const QStringList& givenUp)
{
    if (ring.members.isEmpty())
        return job.addNote(
            u"Acknowledged writes may be lost: no member tells whether the others have their data."_s);
    QList<Holder> holders;
    for (const MemberSnapshot& member : ring.members) {
        if (member.tokens > 0 && !hasLeftRing(member))
            holders.append({.name = member.name, .zone = member.zone, .data = dataOf(member)});
    }
    noteRisk(job, holders, givenUp, ring.replicas, ring.writeQuorum);
}

} // namespace ringmaster
