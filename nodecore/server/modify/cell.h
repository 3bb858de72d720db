// SPDX-License-Identifier: GPL-3.0-or-later
// One key between its read and its write: the value that was read, and what updates have made of it. An
// update is a function that changes a cell. It has no other effect, so it can run on any thread, and again if
// the key has changed meanwhile.
#pragma once

#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/server/modify/cell_items.h"

#include <optional>
#include <vector>

namespace ringmaster {

struct Cell {
    using Value = std::optional<QByteArray>;
    struct Expiry {
        qint64 atMs = 0;
        bool isRelative = false; // counts from the write, not from the update
    };

    // Takes the last overwrite, or else the latest value of the siblings.
    static Cell of(QByteArray key, const SiblingSet& siblings);

    QByteArray key; // empty: the update has no key
    qint64 nowMs = 0;
    Value value;                    // of a plain value
    std::optional<CellItems> items; // of a set or a map; a counter has both
    std::optional<Expiry> expiry;
    QByteArray contentType;
    SiblingSet read;
    std::vector<Dot> dots; // of the versions that make up the values that were read
    size_t valueCount = 0;
    bool isChanged = false;
    bool isExpiryChanged = false;
    bool keepsExpiry = false;   // of the value that was read; no update has named another one, or none
    std::optional<Dot> version; // of the only value, while that is as it was read
    bool needsMajority = false; // an update depends on the value, and only one of two such updates may win

    bool exists() const { return value || items; }
    // A time that has passed removes the value.
    void expire(std::optional<Expiry> at);
    void remove();
    // Makes the key a plain value. Keeps the expiry and the content type.
    void setValue(Value bytes);

    Value item(const QByteArray& name) const { return items ? items->find(name) : std::nullopt; }
    std::vector<CellItems::Item> allItems() const;
    // Returns true if the item has existed. Removing the last one removes the key.
    bool removeItem(const QByteArray& name);
};

} // namespace ringmaster
