// SPDX-License-Identifier: GPL-3.0-or-later
// Counts the keys of databases for DBSIZE and INFO. Nodes keep no count by prefix, so this lists keys, for a
// bounded time. Keys are spread evenly over the slots, which makes an unfinished listing a fair sample.
#pragma once

#include "nodecore/server/api/resp/commands.h"

#include <array>
#include <functional>

namespace ringmaster {

using KeysByDatabase = std::array<qint64, respDatabaseCount>;

// Of all databases together, from what the reachable members report. Asks nobody.
qint64 estimatedKeyCount(const NodeHealth& node);

// With a prefix, counts only the keys of that database, and fails if they cannot be listed. Without one,
// never fails. Uses only the ports and `shared` of the call.
void countKeys(const RespCall& call, const QByteArray& prefix,
               std::function<void(const Result<KeysByDatabase>&)> done);

} // namespace ringmaster
