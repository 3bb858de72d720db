// SPDX-License-Identifier: GPL-3.0-or-later
// Recognises the values of a record in what a read of its key returns. Pure.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/client/node_client.h"

namespace ringmaster {

// True if a sibling can be the result of writing this value: it has the same bytes and content type, and
// expires if the value does, but not later.
bool showsValue(const ClientValue& found, const WholeValue& written);
// True if the key has siblings, and each can be the result of writing a value of the record.
bool showsOnlyValuesOf(const ClientValue& found, const Record& record);
// True if the key has one value, which reads as the record's one value does, and expires at about the same
// time. age: of the record's TTL.
bool readsLike(const ClientValue& found, const Record& record, std::chrono::milliseconds age);
// Returns Conflict if a node would refuse the record's values as further siblings of those that were found.
[[nodiscard]] Result<void> checkFitsBeside(const ClientValue& found, const Record& record);

} // namespace ringmaster
