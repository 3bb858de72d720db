// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/address_moves.h"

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

} // namespace

Result<QMap<QString, QString>> moveToNewAddresses(ManagedCluster& cluster)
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

} // namespace ringmaster
