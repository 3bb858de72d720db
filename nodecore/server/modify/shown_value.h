// SPDX-License-Identifier: GPL-3.0-or-later
// The one value that a Redis client sees of a key's versions, and its type. Pure.
#pragma once

#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/engine/version/sibling_set.h"

#include <optional>

namespace ringmaster {

enum class RespType : quint8 { String, Hash, Set };

// A counter is a string, and so is a plain value, which has no crdt::Type.
RespType respTypeOf(std::optional<crdt::Type> type);
// As TYPE answers.
QByteArrayView respNameOf(RespType type);

inline constexpr char wrongTypeMessage[] = "Operation against a key holding the wrong kind of value";

struct ShownValue {
    Sibling version; // has the expiry; its bytes are the value only if there is no type
    std::optional<crdt::Type> type = {};
    size_t valueCount = 1; // of the key; more than one is a conflict
};

// Returns the latest value. Decodes a counter, a set or a map only if it is in a conflict.
std::optional<ShownValue> shownValueOf(const SiblingSet& siblings);

} // namespace ringmaster
