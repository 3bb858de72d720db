// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/former_places.h"

#include "nodecore/admin/servers/leftovers.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds clearingTimeout{600};

Result<void> clearPlace(ManagedCluster& cluster, const NodeRecord& place, NodeData data)
{
    const ServerAgent agent = cluster.agent(place.server);
    const QStringList words{u"remove_node"_s, place.name,
                            data == NodeData::Keep ? u"keep-data"_s : QString()};
    return agent.call(words, {.timeout = clearingTimeout})
        .and_then([&] {
            if (!cluster.record.nodesOn(place.server).isEmpty())
                return Result<void>();
            cluster.release(place.server);
            return agent.call({u"leave_server"_s}, {.timeout = clearingTimeout}); // waits for its last node
        })
        .transform([&] {
            for (NodeRecord& former : cluster.record.formerPlaces) {
                if (former == place)
                    former.isLeftBehind = false;
            }
        });
}

} // namespace

void addClearingOfFormerPlaces(ManagedCluster& cluster, QList<NodeRecord> places, NodeData data)
{
    places.removeIf([](const NodeRecord& place) { return !place.isLeftBehind; });
    QStringList servers;
    for (const NodeRecord& place : std::as_const(places))
        servers.append(place.server);
    servers.removeDuplicates();
    cluster.examineKnown(servers);
    Job& job = cluster.job;
    for (const NodeRecord& place : std::as_const(places)) {
        const ServerFindings found = cluster.found.value(place.server);
        if (!found.status.answers || !found.unwritable.isEmpty()) {
            job.addNote(
                u"%1 cannot be changed now, so %2 stays there. Its keys no longer open the cluster. If the server returns, retire it to stop its nodes and remove their files."_s
                    .arg(place.server, place.folder));
            continue;
        }
        if (found.clusterId != cluster.record.id || !found.nodes.contains(place.name) ||
            isInUseAgain(cluster.record, found, place))
            continue;
        if (data == NodeData::Keep && cluster.processOf(place).hasData)
            job.addNote(u"The old data of %1 stays on %2, in %3/%1/data."_s.arg(place.name, place.server,
                                                                                place.folder));
        job.add({place.name, u"Stop it, and remove its files from %1"_s.arg(place.server),
                 [&cluster, place, data](const Step&) { return clearPlace(cluster, place, data); }});
    }
}

} // namespace ringmaster
