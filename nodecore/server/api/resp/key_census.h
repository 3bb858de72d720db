// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the keys of databases for DBSIZE and INFO. Nodes keep no count by prefix, so this lists keys, for a
// bounded time. Keys are spread evenly over the slots, so for INFO an unfinished listing is a fair sample.
#pragma once

#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/key_sampler.h"

#include <array>
#include <functional>

namespace ringmaster {

using KeysByDatabase = std::array<qint64, respDatabaseCount>;

// Of all databases together, from what the reachable members report. Asks nobody.
qint64 estimatedKeyCount(const NodeHealth& node);

// Both use only the ports and `shared` of the call.
// Counts the keys of one database exactly, or fails.
void countKeys(const RespCall& call, int database, std::function<void(const Result<KeysByDatabase>&)> done);
// Lists keys, and takes the shares of the TTLs from the sampler.
void estimateKeys(const RespCall& call, KeySampler::Done done);

} // namespace ringmaster
