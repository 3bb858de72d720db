// SPDX-License-Identifier: GPL-3.0-or-later
// What a write does to one key, as far as the window knows. Plain values.
#pragma once

#include "nodecore/client/node_client.h"

#include <chrono>
#include <optional>

namespace ringmaster {

// A write or a delete of a whole value.
struct KeyReplacement {
    Key key;
    std::optional<QList<WholeValue>> before = {}; // the replaced values; nothing: they are not known
    std::optional<WholeValue> after = {};         // nothing: a delete
};

// An update of a counter, a set or a map that a person has asked for.
struct UpdateOrder {
    Key key;
    crdt::Update update;
    std::chrono::seconds ttl{0}; // see crdt::Update::Scope
    std::optional<int> quorum = {};
    bool ifAbsent = false;

    bool setsExpiry() const { return update.scope != crdt::Update::Scope::Items; }
};

// An update with the value that it meets.
struct KeyUpdate {
    UpdateOrder order;
    std::optional<WholeValue> before = {}; // nothing: not known. Without bytes: the key has no value
};

// Returns the values without the tombstones. age: of the answer; it shortens the TTLs.
// The oldest value comes first.
QList<WholeValue> wholeValuesOf(const QList<ClientSibling>& siblings, std::chrono::milliseconds age = {});

// Returns the items of a set or a map; none if the value is not known, or has another kind.
crdt::Value itemsOf(const std::optional<WholeValue>& value, crdt::Type type);
std::optional<crdt::Item> itemNamed(const crdt::Value& value, const QByteArray& name);

} // namespace ringmaster
