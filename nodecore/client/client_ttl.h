// SPDX-License-Identifier: GPL-3.0-or-later
// The TTL of a value, for programs that people use. Whole seconds; 0 means that the value does not expire.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

// Reads "90", "90s", "10m", "2h", "1d", or several parts as in "1h 30m". Returns Malformed, with the forms
// that are allowed, unless that is between a second and maxTtl.
[[nodiscard]] Result<std::chrono::seconds> parseTtl(const QString& text);

// Returns at most two units, rounded up, as parseTtl() reads them: "59m 58s", "7d".
QString ttlText(std::chrono::seconds ttl);

// Returns the rest of a TTL after some time: at least a second, so that the value still expires. 0 stays 0.
std::chrono::seconds ttlAfter(std::chrono::seconds ttl, std::chrono::milliseconds passed);

// Returns the TTL for a value that is made of these siblings, so that nothing in it expires sooner than it
// would have: the longest time left, or 0 if one of the values does not expire. Tombstones do not count.
std::chrono::seconds ttlOfMerge(const QList<ClientSibling>& siblings);

} // namespace ringmaster
