// SPDX-License-Identifier: GPL-3.0-or-later
// The answers of the routes that look into a replica; see resources/manual/clients/http-api.md. Each function
// writes the fields of an object that the caller opens and closes.
#pragma once

#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/json_writer.h"

namespace ringmaster {

void writeFields(JsonWriter& json, const TreePath& path);
void writeFields(JsonWriter& json, const PageOfCopies& page);
void writeFields(JsonWriter& json, const PageOfLargest& page);
void writeFields(JsonWriter& json, const HotSpots& spots);
void writeFields(JsonWriter& json, const ReapState& state, const NodeNames& names);

} // namespace ringmaster
