// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: what a key's nodes hold, and listings.
#include "nodecore/engine/request/running_operations.h"

namespace ringmaster {

namespace {

// With this many in flight, as in a restore, further placements go in batches.
constexpr size_t manyPlacements = 4;

PlacementView placementOfEqualCopies(Position position, const std::vector<NodeId>& primaries,
                                     const SiblingSet& set)
{
    PlacementView view{.position = position, .slot = slotOf(position), .preferenceList = {}, .at = {}};
    for (const NodeId node : primaries)
        view.preferenceList.push_back(
            {.node = node, .reachable = true, .siblings = set.siblings(), .set = set, .error = {}});
    return view;
}

} // namespace

void Coordinator::placement(const Key& key, Position position, PlacementCallback done)
{
    GetCallback compared = [this, key, position,
                            done = std::move(done)](const RequestResult<GetResponse>& equal) mutable {
        const std::vector<NodeId>& primaries = m_ports.peers.ring().preferenceList(slotOf(position));
        if (equal)
            done(placementOfEqualCopies(position, primaries, equal->siblings));
        else
            beginPlacement(primaries, PlacementOperation::AskedAs::Primaries, key, position, std::move(done));
    };
    if (m_placements.size() < manyPlacements || !m_largeReads.isSmall(key, 0, m_ports.clock.now()) ||
        !m_batchedReads.tryCompareAll(key, compared))
        compared(std::unexpected(RequestFailure()));
}

void Coordinator::heldBy(const std::vector<NodeId>& nodes, const Key& key, Position position,
                         PlacementCallback done)
{
    beginPlacement(nodes, PlacementOperation::AskedAs::Any, key, position, std::move(done));
}

void Coordinator::beginPlacement(const std::vector<NodeId>& nodes, PlacementOperation::AskedAs askedAs,
                                 const Key& key, Position position, PlacementCallback done)
{
    const MonoTime now = m_ports.clock.now();
    const OperationTime time{now, now + std::chrono::seconds(2)};
    m_largeReads.admit(
        key, 0, time.deadline,
        [this, nodes, askedAs, key, position, time,
         done = std::move(done)](std::optional<LargeRequests::Permit> permit) mutable {
            const wire::RequestId id = m_ids.next();
            PlacementOperation operation(id, m_ports, key, position, nodes, askedAs, time, std::move(done));
            if (permit)
                operation.start();
            else
                operation.giveUp(tooManyLargeRequests(QStringLiteral("Nothing was read.")));
            if (!operation.finished())
                track(m_placements, id, std::move(operation), time.deadline, std::move(*permit));
        });
}

void Coordinator::keys(const ListRequest& request, KeysCallback done)
{
    ListRequest bounded = request;
    bounded.limit = std::clamp(request.limit, 1, static_cast<int>(wire::maxKeysInPage));
    beginListing(std::move(bounded), timeLimitsOf({}, m_ports.clock.now()), std::move(done));
}

void Coordinator::beginListing(ListRequest page, OperationTime time, KeysCallback done)
{
    if (std::optional<RequestFailure> refused = validateQuorums(m_ports.peers, {}, "r"))
        return done(std::unexpected(std::move(*refused)));
    const wire::RequestId id = m_ids.next();
    KeysOperation operation(id, m_ports, m_ownListings, std::move(page), time, std::move(done));
    operation.start();
    if (!operation.finished())
        track(m_listings, id, std::move(operation), time.deadline);
}

void Coordinator::beginAnew(Running<KeysOperation> outdated)
{
    const OperationTime time = outdated.operation.time();
    KeysOperation::Unanswered listing = outdated.operation.abandon();
    beginListing(std::move(listing.page), time, std::move(listing.done));
}

} // namespace ringmaster
