// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/loss_risk.h"

#include <QSet>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Returns how many replicas of one key these nodes can hold. The replicas are in different zones, as far as
// there are enough.
qsizetype mostReplicasOn(const ClusterRecord& record, const QStringList& nodes, int replicas)
{
    QSet<QString> all;
    QSet<QString> theirs;
    for (const NodeRecord& node : record.activeNodes()) {
        const QString zone = node.zone.isEmpty() ? u' ' + node.name : node.zone;
        all.insert(zone);
        if (nodes.contains(node.name))
            theirs.insert(zone);
    }
    return all.size() < replicas ? nodes.size() : theirs.size();
}

int replicasOf(const ClusterRecord& record, const ClusterSnapshot& ring)
{
    return ring.replicas > 0 ? ring.replicas : record.settings.value(u"replicas"_s, u"3"_s).toInt();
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
    QStringList lost = givenUp;
    QStringList down;
    for (const NodeRecord& node : cluster.record.activeNodes()) {
        const MemberSnapshot* member = findMember(ring.members, node.name);
        const ProcessStatus process = cluster.processOf(node);
        if (givenUp.contains(node.name) || (node.phase == NodeRecord::Phase::New && !node.isRefilled))
            continue;
        if (process.state == ProcessStatus::State::Missing || (member != nullptr && member->isEmptied))
            lost.append(node.name);
        else if (member != nullptr ? !member->reachable : !process.isAlive())
            down.append(node.name);
    }
    const int replicas = replicasOf(cluster.record, ring);
    const int quorum = writeQuorumOf(cluster.record, ring);
    if (mostReplicasOn(cluster.record, lost, replicas) >= quorum)
        cluster.job.addNote(
            u"Acknowledged writes may be lost: a write needs W=%1 nodes, and this gives up those that have reached only %2. A backup brings back what it has."_s
                .arg(quorum)
                .arg(lost.join(u", "_s)));
    else if (mostReplicasOn(cluster.record, lost + down, replicas) >= quorum)
        cluster.job.addNote(
            u"Acknowledged writes may be lost unless the data of %1 returns: some may be only there and on %2."_s
                .arg(down.join(u", "_s), lost.join(u", "_s)));
}

} // namespace ringmaster
