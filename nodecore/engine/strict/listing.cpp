// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/listing.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/request/found_keys.h"
#include "nodecore/engine/request/local_listing.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ringmaster::strict {

namespace {

bool mayListStrictKeys(const Ports& ports, const QByteArray& listed)
{
    return std::ranges::any_of(ports.membership.settings().strict.all(), [&listed](const QByteArray& prefix) {
        return prefix.startsWith(listed) || listed.startsWith(prefix);
    });
}

bool mayMissMajority(const Ports& ports, const Electorate& electorate)
{
    const RingView& rings = ports.peers.rings();
    const int replicas = rings.current().replicas();
    return rings.isChanging() || electorate.history().terms().size() > 1 ||
           rings.replication().readQuorum + majorityOf(static_cast<size_t>(replicas)) <= replicas;
}

wire::KeysReply listVotes(const Ports& ports, const VoteStore& votes, const wire::KeysRequest& request)
{
    const ListedUpTo start{request.slot.value, request.after};
    wire::KeysReply found;
    for (const auto& [key, vote] : votes.votes()) {
        if (!vote.hasValue || vote.isOrdinary || !key.bytes().startsWith(request.prefix))
            continue;
        wire::KeysReply::Item item{ports.replica.slot(key), key};
        if (!start.covers(item) && item.slot <= request.last)
            found.items.push_back(std::move(item));
    }
    return found;
}

wire::KeysReply listStrictObjects(const Ports& ports, wire::KeysRequest request)
{
    request.ofHints = false;
    wire::KeysReply found = listKeys(ports.store, ports.replica, ports.hints, request);
    std::erase_if(found.items,
                  [&ports](const auto& item) { return ports.peers.isOrdinary(item.key.bytes()); });
    return found;
}

} // namespace

void addStrictKeys(const Ports& ports, const Voter& voter, const wire::KeysRequest& request,
                   wire::KeysReply& reply)
{
    if (reply.error || !mayListStrictKeys(ports, request.prefix) || isMutant(Mutant::OverlookOpenVotes))
        return;
    FoundKeys keys(reply, request.last);
    keys.merge({listVotes(ports, voter.votes, request), request.last});
    if (request.ofHints && mayMissMajority(ports, voter.electorate)) {
        if (const wire::KeysReply objects = listStrictObjects(ports, request); !objects.error)
            keys.merge({objects, request.last});
    }
    keys.keepFirst(std::clamp<size_t>(request.limit, 1, wire::maxKeysInPage));
    reply.items = keys.items();
    reply.more = !keys.reachesEndOf(request.last);
    if (reply.more) {
        reply.nextSlot = Slot{static_cast<quint16>(keys.reached().slot)};
        reply.nextAfter = keys.reached().after;
    }
}

void rehearseStrictKeys(StoreReader& reader, const Ports& ports, const Voter& voter,
                        wire::KeysRequest request)
{
    if (std::exchange(request.ofHints, false) && mayListStrictKeys(ports, request.prefix) &&
        mayMissMajority(ports, voter.electorate))
        rehearseListKeys(reader, ports.hints, request);
}

std::vector<NodeId> membersOfEarlierRings(const Electorate& electorate)
{
    const auto& terms = electorate.history().terms();
    std::vector<NodeId> members;
    for (auto term = terms.begin(); terms.size() > 1 && term != std::prev(terms.end()); ++term)
        members.insert(members.end(), term->second.ring.nodes().begin(), term->second.ring.nodes().end());
    return members;
}

} // namespace ringmaster::strict
