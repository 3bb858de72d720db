// SPDX-License-Identifier: GPL-3.0-or-later
// For dialects whose clients know one value for each key, and no clocks.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"
#include "nodecore/server/modify/shown_value.h"

namespace ringmaster {

// Writes content in place of everything that a read at this node finds; nullopt deletes the key. The read and
// the write may each take options.timeout.
//
// Two clients that write a key at the same time may both read before either has written. Then both values
// stay, as siblings: latestValue() shows the later one, and the next write replaces both. A counter, a set or
// a map is overwritten, because a busy one changes between any read and write.
void replaceValue(const ClientKeys& keys, Key key, SiblingSet::Content content, RequestOptions options,
                  PutCallback done, Ttl ttl = noTtl);

// The error for a value that a dialect cannot show because it is not text.
Error notText(const Key& key);

} // namespace ringmaster
