// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/message_rules.h"

#include "nodecore/engine/membership/table/member_stages.h"

namespace ringmaster {

namespace {

bool carriesSets(const wire::Message& message)
{
    return std::visit(
        [](const auto& m) {
            using M = std::decay_t<decltype(m)>;
            static_assert(bringsSets<M> != bringsNone<M>, "say whether this message brings sets");
            return bringsSets<M>;
        },
        message);
}

} // namespace

// A LEFT sender has handed over all its data, so any set that it still sends is outdated. A node that has
// left the ring itself hands over data but accepts none. (WriteRequests still get a refusal as their answer,
// and ReadReplies go to clients.)
bool bringsOutdatedSets(const Member& own, const Member* sender, const wire::Message& message)
{
    // A digest vouches for a set of the sender.
    if (!carriesSets(message) && !std::holds_alternative<wire::ReadBatchReply>(message))
        return false;
    if (sender && sender->state == MemberState::Left)
        return true;
    const bool isLeft = own.state == MemberState::Left;
    const bool hasLeftRing = isLeft || (own.state == MemberState::Leaving && !holdsTokens(own));
    const bool isOffer = std::holds_alternative<wire::SyncRequest>(message) ||
                         std::holds_alternative<wire::HandoffRequest>(message);
    const bool isAnswer =
        std::holds_alternative<wire::SyncReply>(message) || std::holds_alternative<wire::SlotsReply>(message);
    return (hasLeftRing && isOffer) || (isLeft && isAnswer);
}

// A member that was written off may hold values that were deleted and reaped since, so nothing is accepted
// from it.
bool mayComeFromDeafPeer(const wire::Message& message)
{
    if (const auto* state = std::get_if<wire::RingState>(&message))
        return state->answers == 0;
    return std::holds_alternative<wire::Probe>(message) || std::holds_alternative<wire::Members>(message) ||
           std::holds_alternative<wire::IndexState>(message);
}

bool isAcceptedFrom(const Member& removed, const wire::Message& message)
{
    return std::visit(
        [&](const auto& m) {
            using M = std::decay_t<decltype(m)>;
            const bool isOfGivingBack = isAnyOf<M, wire::RingState, wire::Probe, wire::ReadRequest,
                                                wire::ReadBatchRequest, wire::TreeRequest, wire::SlotsRequest,
                                                wire::SyncRequest, wire::HandoffRequest, wire::HandoffReply>;
            return isAnyOf<M, wire::Members, wire::StopNotice> || (removed.mayGiveBack && isOfGivingBack);
        },
        message);
}

} // namespace ringmaster
