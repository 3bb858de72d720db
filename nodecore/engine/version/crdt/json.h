// SPDX-License-Identifier: GPL-3.0-or-later
// Values and updates as JSON, without loss.
//
//   bytes   = "text" | {"base64": "..."}
//   counter = 17
//   set     = [bytes, ...]
//   map     = {"name": bytes or number, ...}, or [[bytes, bytes or number], ...] if a name is no text
//
//   update of a set = {"remove": set, "add": set}
//   update of a map = {"remove": set, "set": map, "add": map of numbers}
//
// The parts of an update are optional, and take effect in this order.
#pragma once

#include "nodecore/engine/version/crdt/value.h"

namespace ringmaster::crdt {

class State;

QByteArray toJson(const Value& value);
// Returns the size of toJson(state.value(type)), without building either.
qsizetype jsonBytesOf(const State& state, Type type);
// REQUIRES: the update is of a set or a map, and has each verb at most once for a name.
QByteArray toJson(const Update& update);

// Both return Malformed with the form that they expect, or TooLarge.
[[nodiscard]] Result<Value> valueFromJson(Type type, const QByteArray& json);
[[nodiscard]] Result<Update> updateFromJson(Type type, const QByteArray& json);

} // namespace ringmaster::crdt
