// SPDX-License-Identifier: GPL-3.0-or-later
// The position in a listing of keys, as an opaque, URL-safe word for clients.
//
// Layout before base64url: format (1 byte, 1), the slot (2 bytes), and the last listed key (the rest; empty:
// continue at the beginning of the slot). A cursor is no secret: a forged one lists only keys that any
// listing shows.
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/protocol/json_writer.h"

namespace ringmaster {

QByteArray encodeCursor(const ObjectCursor& cursor);
// Writes "next_cursor"; null at the end of a listing.
void writeNextCursor(JsonWriter& json, const std::optional<ObjectCursor>& next);
// The empty word is the beginning. Returns Malformed if the word is no cursor, Newer if a later version has
// made it.
[[nodiscard]] Result<ObjectCursor> decodeCursor(const QByteArray& word);

} // namespace ringmaster
