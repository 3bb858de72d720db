// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/coordinator_choice.h"

#include "nodecore/engine/request/admission.h"
#include "nodecore/engine/request/forwarding.h"

#include <algorithm>
#include <tuple>

namespace ringmaster {

namespace {

QString copyIsDamaged()
{
    return QStringLiteral("its copy is damaged and is being repaired");
}

bool hasPrimaryWithRoom(const std::vector<NodeId>& primaries, const PeerDirectory& peers)
{
    return std::ranges::any_of(
        primaries, [&peers](NodeId node) { return peers.isReachable(node) && peers.takesValues(node); });
}

// Only the coordinator of the first attempt remembers an idempotency id, and its disk may have filled since.
bool mustAskFullPrimary(const PutRequest& request)
{
    return !request.idempotencyId.isEmpty() && !request.isNewToFullPrimary;
}

// A full disk may refuse the delete of a key that it lacks, so a client's deletes go where the values go. The
// leader of an expiry holds its key.
bool followsValues(const PutRequest& request)
{
    return !request.isExpiry;
}

// Stamps order the overwrites of different coordinators. Other writes have no order without their first
// primary.
bool isTooSlowFor(const OperationPorts& ports, NodeId primary, const PutRequest& request)
{
    return request.replacesAll && lagsBehindOthers(ports.peers, primary, primariesOf(ports, request.key));
}

// Returns why a primary does not coordinate the write even if it is reachable.
std::optional<QString> whyPassedOver(const OperationPorts& ports, NodeId primary, const PutRequest& request)
{
    if (primary == ports.peers.self() && !ports.replica.minter().canMint(request.key))
        return copyIsDamaged();
    if (followsValues(request) && !mustAskFullPrimary(request) && !ports.peers.takesValues(primary) &&
        hasPrimaryWithRoom(primariesOf(ports, request.key), ports.peers))
        return QStringLiteral("its disk is full");
    if (isTooSlowFor(ports, primary, request))
        return QStringLiteral("it answers too slowly");
    return std::nullopt;
}

// Returns the nodes of the walk, those that can keep a hint first.
std::vector<NodeId> fallbacksInOrder(std::vector<NodeId> walk, const PeerDirectory& peers)
{
    std::ranges::stable_partition(
        walk, [&peers](NodeId node) { return peers.takesValues(node) && peers.takesHints(node); });
    return walk;
}

// A node prefers its own zone, then the fastest primaries, and then follows an order of its own. Equals take
// no turns: so a node's writes meet at few coordinators and share their commits, and no coordinator is
// preferred by all.
NodeId preferredAmong(const std::vector<NodeId>& primaries, const OperationPorts& ports,
                      const ReplicaRanking& ranking)
{
    const NodeId self = ports.peers.self();
    const QStringView zone = ports.peers.zoneOf(self);
    const MonoTime now = ports.clock.now();
    return std::ranges::min(primaries, {}, [&](NodeId node) {
        return std::tuple(zone.isEmpty() || ports.peers.zoneOf(node) != zone,
                          ranking.isOutpaced(node, primaries, now), node.value - self.value);
    });
}

} // namespace

bool lagsBehindOthers(const PeerDirectory& peers, NodeId primary, const std::vector<NodeId>& primaries)
{
    const auto isPrompt = [&peers](NodeId node) {
        return peers.isReachable(node) && !peers.isLagging(node) && peers.takesValues(node);
    };
    return peers.isLagging(primary) && 2 * std::ranges::count_if(primaries, isPrompt) > std::ssize(primaries);
}

bool isCoordinatedAtOnce(const OperationPorts& ports, const PutRequest& request)
{
    const NodeId self = ports.peers.self();
    return !isForFirstPrimary(request) &&
           ports.peers.ring().isPrimary(self, ports.replica.slot(request.key)) &&
           !whyPassedOver(ports, self, request);
}

std::optional<NodeId> usualCoordinatorOf(const OperationPorts& ports, const ReplicaRanking& ranking,
                                         const PutRequest& request)
{
    const std::vector<NodeId>& primaries = primariesOf(ports, request.key);
    if (primaries.empty() || ports.peers.rings().isChanging())
        return std::nullopt;
    const NodeId chosen =
        isForFirstPrimary(request) ? primaries.front() : preferredAmong(primaries, ports, ranking);
    const bool isAble = chosen == ports.peers.self()
                            ? ports.replica.minter().canMint(request.key)
                            : ports.peers.isReachable(chosen) && !isTooSlowFor(ports, chosen, request);
    return isAble && ports.peers.takesValues(chosen) ? std::optional(chosen) : std::nullopt;
}

QuorumTally possibleCoordinators(const OperationPorts& ports, const PutRequest& request,
                                 const std::vector<NodeId>& damagedPrimaries)
{
    const HashRing& ring = ports.peers.ring();
    const Slot slot = ports.replica.slot(request.key);
    const std::vector<NodeId>& primaries = ring.preferenceList(slot);
    const RingView& rings = ports.peers.rings();
    QuorumTally tally(answersNeeded(rings, request.options, &Replication::writeQuorum),
                      primariesNeeded(rings, request.options));
    addPrimaries(tally, primaries, slot, ports.peers);
    for (const NodeId primary : primaries) {
        if (const std::optional<QString> why = whyPassedOver(ports, primary, request))
            tally.markMissing(primary, MissingReason::Refused, *why);
        else if (std::ranges::count(damagedPrimaries, primary) > 0)
            tally.markMissing(primary, MissingReason::Refused, copyIsDamaged());
    }
    const auto isReachable = [&ports](NodeId node) { return ports.peers.isReachable(node); };
    if (request.options.sloppy && !std::all_of(primaries.begin(), primaries.end(), isReachable))
        addFallbacks(tally, fallbacksInOrder(ring.walk(slot), ports.peers), primaries, ports.peers);
    return tally;
}

bool hasAblePrimary(const OperationPorts& ports, const PutRequest& request,
                    const std::vector<NodeId>& damagedPrimaries)
{
    return std::ranges::any_of(primariesOf(ports, request.key), [&](NodeId primary) {
        return std::ranges::count(damagedPrimaries, primary) == 0 && ports.peers.isReachable(primary) &&
               !whyPassedOver(ports, primary, request);
    });
}

bool goesToFullPrimary(const OperationPorts& ports, const PutRequest& request)
{
    if (!mustAskFullPrimary(request) || !followsValues(request))
        return false;
    const PeerDirectory& peers = ports.peers;
    const std::vector<NodeId>& primaries = primariesOf(ports, request.key);
    const auto first =
        std::ranges::find_if(primaries, [&peers](NodeId node) { return peers.isReachable(node); });
    return first != primaries.end() && !peers.takesValues(*first) && hasPrimaryWithRoom(primaries, peers);
}

bool isDecidedByStoppingPrimary(const OperationPorts& ports, const PutRequest& request)
{
    if (!isForFirstPrimary(request))
        return false;
    const PeerDirectory& peers = ports.peers;
    const std::vector<NodeId>& primaries = primariesOf(ports, request.key);
    const auto first = std::ranges::find_if(primaries, [&](NodeId node) {
        return (peers.isReachable(node) || peers.isStopping(node)) && !whyPassedOver(ports, node, request);
    });
    return first != primaries.end() && peers.isStopping(*first);
}

} // namespace ringmaster
