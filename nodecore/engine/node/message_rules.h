// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what a message says about its sender, and which ones a node ignores. Pure functions.
#pragma once

#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/wire/message.h"

#include <type_traits>

namespace ringmaster {

template <class M, class... Ms>
constexpr bool isAnyOf = (std::is_same_v<M, Ms> || ...);

// Messages that carry sibling sets into this node's store or reads. Each new kind of message belongs in one
// of the two lists. A ForwardReply carries sets too, but they go only to a client.
template <class M>
constexpr bool bringsSets =
    isAnyOf<M, wire::WriteRequest, wire::SlotsReply, wire::SyncRequest, wire::SyncReply, wire::HandoffRequest,
            wire::ReadReply, wire::WriteBatchRequest, wire::VoteRequest, wire::VoteReply, wire::PullReply>;
template <class M>
constexpr bool bringsNone =
    isAnyOf<M, wire::ReadRequest, wire::WriteReply, wire::ForwardRequest, wire::ForwardReply,
            wire::KeysRequest, wire::KeysReply, wire::Probe, wire::Members, wire::TreeRequest,
            wire::TreeReply, wire::SlotsRequest, wire::HandoffReply, wire::HintsReturned,
            wire::ReapCheckRequest, wire::ReapCheckReply, wire::ReapRequest, wire::Echo, wire::CountsRequest,
            wire::CountsReply, wire::RingState, wire::ExpiryCheckRequest, wire::ExpiryCheckReply,
            wire::ReadBatchRequest, wire::ReadBatchReply, wire::WriteBatchReply, wire::PullRequest,
            wire::VoterState, wire::LeadRequest, wire::LeadReply, wire::Turn, wire::ForwardCheck,
            wire::StopNotice, wire::NamesRequest, wire::NamesReply, wire::IndexState>;

// Returns true if the message carries sets that must not be used, because they may have been deleted and
// reaped since or because this node has left the ring. sender is null if its record is unknown.
bool bringsOutdatedSets(const Member& own, const Member* sender, const wire::Message& message);

// True for the messages that a node also sends to peers from which it hears nothing, as behind a one-way cut.
bool mayComeFromDeafPeer(const wire::Message& message);

// Returns true if a message from a removed member is accepted: only the messages that giving back data needs.
bool isAcceptedFrom(const Member& removed, const wire::Message& message);

} // namespace ringmaster
