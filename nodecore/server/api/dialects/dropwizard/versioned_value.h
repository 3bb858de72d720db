// SPDX-License-Identifier: GPL-3.0-or-later
// How this dialect shows what is stored under a key: {"version": "...", "values": ["BASE64", ...]}, one value
// for each unresolved version. "version" (version.h) covers exactly these versions.
#pragma once

#include "nodecore/engine/version/context_token.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/protocol/json_writer.h"

namespace ringmaster::dropwizard {

void writeVersionedValue(JsonWriter& json, const Key& key, const SiblingSet& siblings,
                         const TokenIssuer& tokens);

} // namespace ringmaster::dropwizard
