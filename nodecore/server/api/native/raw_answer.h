// SPDX-License-Identifier: GPL-3.0-or-later
// Answers a read with the bytes of the value.
#pragma once

#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/server/http/reply.h"

namespace ringmaster {

// context: of the read; it is the entity tag. noneMatch: the request's If-None-Match.
void sendRaw(const HttpReply& reply, const Sibling& value, const QByteArray& context,
             const QByteArray& noneMatch);

} // namespace ringmaster
