// SPDX-License-Identifier: GPL-3.0-or-later
// Maps a key to its position on the ring. A pure function of the key's bytes, equal on every node.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"

#include <QString>

#include <optional>

namespace ringmaster {

enum class Partitioner : quint8 {
    Md5,         // the first 8 bytes of MD5(key), big-endian
    Md5Mod10000, // MD5(key) as a 128-bit big-endian number, mod 10 000, scaled onto 64 bits
};

Position positionOf(Partitioner partitioner, const Key& key);
inline Slot slotOf(Partitioner partitioner, const Key& key)
{
    return slotOf(positionOf(partitioner, key));
}

// Returns the slot for a token placed by hand at this position; the token lies at the end of that slot.
// Positions are 0..9999 for Md5Mod10000, and slot numbers 0..65535 for Md5. Returns nothing if the position
// is out of range.
std::optional<Slot> slotOfHandPlacedToken(Partitioner partitioner, quint64 position);

// Returns "md5" or "md5-mod-10000".
QString nameOf(Partitioner partitioner);
std::optional<Partitioner> partitionerNamed(const QString& name);

} // namespace ringmaster
