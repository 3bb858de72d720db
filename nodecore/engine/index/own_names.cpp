// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/own_names.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/ring/common_ranges.h"

#include <utility>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The slots in which a read would believe this node that a key is absent.
std::vector<SlotRange> slotsProvenBy(const IndexPorts& ports)
{
    const RingView& rings = ports.peers.rings();
    std::vector<SlotRange> proven;
    for (const SlotRange range : commonRanges(rings.current(), rings.next())) {
        if (!rings.holds(ports.peers.self(), range.first) || ports.membership.mayLack(range.first))
            continue;
        if (!proven.empty() && proven.back().last.value + 1 == range.first.value)
            proven.back().last = range.last;
        else
            proven.push_back(range);
    }
    return proven;
}

Result<IndexedStore::Rows> indexedNames(const IndexPorts& ports, IndexBuilder& builder,
                                        const wire::NamesRequest& request)
{
    if (!startsWithAny(request.keys.commonPrefix(), builder.complete()) &&
        !isMutant(Mutant::AnswerFromIncompleteIndex))
        return failure(ErrorCode::Unavailable, u"its index is being built (%1 %)"_s.arg(builder.percent()));
    Result<IndexedStore::Rows> found = ports.store.names(request);
    if (!found && found.error().code == ErrorCode::Damaged) {
        builder.doubt();
        ports.log.write(
            {Severity::Warning, "index-damaged",
             u"a row of the index is damaged, so this node builds its index anew. Check its disk"_s});
    }
    return found;
}

} // namespace

wire::NamesReply ownNames(const IndexPorts& ports, IndexBuilder& builder, const wire::NamesRequest& request)
{
    wire::NamesReply reply{.to = wire::replyTo(request)};
    Candidates found = candidatesIn(ports.hints.values().keys(), request);
    // A vote for a delete counts too: it may have replaced the vote for a chosen value, and never be chosen.
    if (!isMutant(Mutant::OverlookOpenVotes))
        found.merge(candidatesIn(ports.voter.votes.votes(), request), request);
    if (Result<IndexedStore::Rows> indexed = indexedNames(ports, builder, request)) {
        found.merge(std::move(indexed->found), request);
        reply.copies.reserve(found.names.size());
        for (const Key& key : found.names) {
            const bool isWhole = !ports.hints.holds(key) && !ports.replica.isHeldBack(key);
            reply.copies.push_back(isWhole ? indexed->copies.value(key) : QByteArray());
        }
    } else {
        reply.error = indexed.error();
    }
    reply.names = std::move(found.names);
    reply.upTo = std::move(found.upTo);
    if (request.rings != ports.peers.rings().digest() || ports.peers.isUnfilled(ports.peers.self()))
        reply.provenSlots = slotsProvenBy(ports);
    reply.view = ports.voter.electorate.isVoter() ? ports.voter.electorate.view() : 0;
    return reply;
}

} // namespace ringmaster
