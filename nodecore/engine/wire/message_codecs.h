// SPDX-License-Identifier: GPL-3.0-or-later
// Writes and reads the fields of each message in the same order. Only for message.cpp: encode() and decode()
// add the type byte and refuse anything but exactly one message.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/engine/wire/message.h"

#include <utility>

namespace ringmaster::wire {

// request_messages.cpp
void write(ByteWriter& to, const ReadRequest& m);
ReadRequest read(ByteReader& from, std::in_place_type_t<ReadRequest>);
void write(ByteWriter& to, const ReadReply& m);
ReadReply read(ByteReader& from, std::in_place_type_t<ReadReply>);
void write(ByteWriter& to, const WriteRequest& m);
WriteRequest read(ByteReader& from, std::in_place_type_t<WriteRequest>);
void write(ByteWriter& to, const WriteReply& m);
WriteReply read(ByteReader& from, std::in_place_type_t<WriteReply>);
void write(ByteWriter& to, const ForwardRequest& m);
ForwardRequest read(ByteReader& from, std::in_place_type_t<ForwardRequest>);
void write(ByteWriter& to, const ForwardReply& m);
ForwardReply read(ByteReader& from, std::in_place_type_t<ForwardReply>);
void write(ByteWriter& to, const ForwardCheck& m);
ForwardCheck read(ByteReader& from, std::in_place_type_t<ForwardCheck>);
void write(ByteWriter& to, const KeysRequest& m);
KeysRequest read(ByteReader& from, std::in_place_type_t<KeysRequest>);
void write(ByteWriter& to, const KeysReply& m);
KeysReply read(ByteReader& from, std::in_place_type_t<KeysReply>);
void write(ByteWriter& to, const ReadBatchRequest& m);
ReadBatchRequest read(ByteReader& from, std::in_place_type_t<ReadBatchRequest>);
void write(ByteWriter& to, const ReadBatchReply& m);
ReadBatchReply read(ByteReader& from, std::in_place_type_t<ReadBatchReply>);
void write(ByteWriter& to, const WriteBatchRequest& m);
WriteBatchRequest read(ByteReader& from, std::in_place_type_t<WriteBatchRequest>);
void write(ByteWriter& to, const WriteBatchReply& m);
WriteBatchReply read(ByteReader& from, std::in_place_type_t<WriteBatchReply>);

// repair_messages.cpp
void write(ByteWriter& to, const TreeRequest& m);
TreeRequest read(ByteReader& from, std::in_place_type_t<TreeRequest>);
void write(ByteWriter& to, const TreeReply& m);
TreeReply read(ByteReader& from, std::in_place_type_t<TreeReply>);
void write(ByteWriter& to, const SlotsRequest& m);
SlotsRequest read(ByteReader& from, std::in_place_type_t<SlotsRequest>);
void write(ByteWriter& to, const SlotsReply& m);
SlotsReply read(ByteReader& from, std::in_place_type_t<SlotsReply>);
void write(ByteWriter& to, const SyncRequest& m);
SyncRequest read(ByteReader& from, std::in_place_type_t<SyncRequest>);
void write(ByteWriter& to, const SyncReply& m);
SyncReply read(ByteReader& from, std::in_place_type_t<SyncReply>);
void write(ByteWriter& to, const HandoffRequest& m);
HandoffRequest read(ByteReader& from, std::in_place_type_t<HandoffRequest>);
void write(ByteWriter& to, const HandoffReply& m);
HandoffReply read(ByteReader& from, std::in_place_type_t<HandoffReply>);
void write(ByteWriter& to, const HintsReturned& m);
HintsReturned read(ByteReader& from, std::in_place_type_t<HintsReturned>);
void write(ByteWriter& to, const ReapCheckRequest& m);
ReapCheckRequest read(ByteReader& from, std::in_place_type_t<ReapCheckRequest>);
void write(ByteWriter& to, const ReapCheckReply& m);
ReapCheckReply read(ByteReader& from, std::in_place_type_t<ReapCheckReply>);
void write(ByteWriter& to, const ReapRequest& m);
ReapRequest read(ByteReader& from, std::in_place_type_t<ReapRequest>);
void write(ByteWriter& to, const ExpiryCheckRequest& m);
ExpiryCheckRequest read(ByteReader& from, std::in_place_type_t<ExpiryCheckRequest>);
void write(ByteWriter& to, const ExpiryCheckReply& m);
ExpiryCheckReply read(ByteReader& from, std::in_place_type_t<ExpiryCheckReply>);

// cluster_messages.cpp
void write(ByteWriter& to, const Probe& m);
Probe read(ByteReader& from, std::in_place_type_t<Probe>);
void write(ByteWriter& to, const Members& m);
Members read(ByteReader& from, std::in_place_type_t<Members>);
void write(ByteWriter& to, const Echo& m);
Echo read(ByteReader& from, std::in_place_type_t<Echo>);
void write(ByteWriter& to, const CountsRequest& m);
CountsRequest read(ByteReader& from, std::in_place_type_t<CountsRequest>);
void write(ByteWriter& to, const CountsReply& m);
CountsReply read(ByteReader& from, std::in_place_type_t<CountsReply>);
void write(ByteWriter& to, const RingState& m);
RingState read(ByteReader& from, std::in_place_type_t<RingState>);
void write(ByteWriter& to, const StopNotice& m);
StopNotice read(ByteReader& from, std::in_place_type_t<StopNotice>);

// strict_messages.cpp
void write(ByteWriter& to, const VoteRequest& m);
VoteRequest read(ByteReader& from, std::in_place_type_t<VoteRequest>);
void write(ByteWriter& to, const VoteReply& m);
VoteReply read(ByteReader& from, std::in_place_type_t<VoteReply>);
void write(ByteWriter& to, const PullRequest& m);
PullRequest read(ByteReader& from, std::in_place_type_t<PullRequest>);
void write(ByteWriter& to, const PullReply& m);
PullReply read(ByteReader& from, std::in_place_type_t<PullReply>);
void write(ByteWriter& to, const VoterState& m);
VoterState read(ByteReader& from, std::in_place_type_t<VoterState>);
void write(ByteWriter& to, const LeadRequest& m);
LeadRequest read(ByteReader& from, std::in_place_type_t<LeadRequest>);
void write(ByteWriter& to, const LeadReply& m);
LeadReply read(ByteReader& from, std::in_place_type_t<LeadReply>);
void write(ByteWriter& to, const Turn& m);
Turn read(ByteReader& from, std::in_place_type_t<Turn>);

// index_messages.cpp
void write(ByteWriter& to, const NamesRequest& m);
NamesRequest read(ByteReader& from, std::in_place_type_t<NamesRequest>);
void write(ByteWriter& to, const NamesReply& m);
NamesReply read(ByteReader& from, std::in_place_type_t<NamesReply>);
void write(ByteWriter& to, const IndexState& m);
IndexState read(ByteReader& from, std::in_place_type_t<IndexState>);

} // namespace ringmaster::wire
