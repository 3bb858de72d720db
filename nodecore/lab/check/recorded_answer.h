// SPDX-License-Identifier: GPL-3.0-or-later
// Translates the answers of the HTTP API into the terms of history/. Pure.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/lab/check/history/history.h"

namespace ringmaster::check {

// Returns the fields that History::end() takes, except `ended`.
//
// A context token is opaque, so `got` is the union of the siblings' clocks. An absent key shows no siblings
// and gets an empty context; the judges treat such a key like one whose tombstones were reaped. A delete
// whose answer has several tombstones is recorded as MayExist, because its own dot is not known.
history::Operation recordedAnswer(const history::Operation& request, const ClientResult<ClientValue>& result);

// Returns the entries of the answer's context that its token certainly contains, even if it was trimmed.
history::PlainContext contextSentAfter(const history::Operation& answer);

} // namespace ringmaster::check
