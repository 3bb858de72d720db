// SPDX-License-Identifier: GPL-3.0-or-later
// Forwarded writes: conversion between the request types and the wire messages.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

// True if all such writes of a key have to meet at one coordinator.
inline bool isForFirstPrimary(const PutRequest& request)
{
    return !request.idempotencyId.isEmpty() || request.precondition != Precondition::None ||
           request.replacesAll;
}

wire::ForwardRequest forwardRequestOf(const PutRequest& request, wire::RequestId id, wire::Budget budget,
                                      HybridClock& stamps);
PutRequest putRequestOf(wire::ForwardRequest message);
wire::ForwardReply forwardReply(const wire::ReplyTo& to, const RequestResult<PutResponse>& result);
RequestResult<PutResponse> putResultOf(const Key& key, const wire::ForwardReply& reply);

// The coordinator did not answer the forwarded write. The write may exist.
RequestFailure forwardUnanswered(const QString& coordinator, ErrorCode code, const QString& whatHappened);
// This node was asked to coordinate a write but is not a replica of the key: the two nodes see different
// rings.
RequestFailure notAReplica(const QString& self);

} // namespace ringmaster
