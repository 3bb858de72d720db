// SPDX-License-Identifier: GPL-3.0-or-later
// What one node holds, all at once: GET /fetch_keys and GET /clear_cache.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

namespace ringmaster {

// Answers [[key, value], ...]. The value is null if it is not text. TooLarge beyond OwnListing::mostBytes.
void showHeldValues(const DialectPorts& ports, const HttpReply& reply);

// Deletes every key that the node is a replica of, on all its replicas, and answers "OK". Stops at the first
// key that cannot be deleted, and answers with that error.
void clearHeldValues(const DialectPorts& ports, const HttpReply& reply);

} // namespace ringmaster
