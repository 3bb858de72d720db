// SPDX-License-Identifier: GPL-3.0-or-later
// One key as Redis sees it. A command, a transaction and a script are all functions that change a cell and
// write a reply. They have no other effect, so they can run on any thread, and again if the key has changed
// meanwhile.
#pragma once

#include "nodecore/engine/version/expiry.h"
#include "nodecore/server/api/resp/reply_writer.h"
#include "nodecore/server/modify/cell_items.h"
#include "nodecore/server/modify/shown_value.h"

#include <optional>
#include <vector>

namespace ringmaster {

using RespWords = std::vector<QByteArray>;

struct Cell {
    using Value = std::optional<QByteArray>;
    struct Expiry {
        qint64 atMs = 0;
        bool isRelative = false; // counts from the write, not from the command
    };

    // Takes the latest value of the siblings.
    static Cell of(QByteArray key, const SiblingSet& siblings, qsizetype maxBytes);

    QByteArray key;            // empty: the function has no key
    qsizetype prefixBytes = 0; // of the client's database in the key; a script does not see them
    qint64 nowMs = 0;
    qsizetype maxBytes = 0;         // of a value
    Value value;                    // of a string
    std::optional<CellItems> items; // of a hash or a set; a counter has both
    std::optional<Expiry> expiry;
    QByteArray contentType;
    SiblingSet read;
    std::vector<Dot> dots; // of the versions that make up the values that were read
    size_t valueCount = 0;
    bool takesNewest = false; // of several values; otherwise they are an error
    bool isChanged = false;
    bool isExpiryChanged = false;
    bool needsAgreement = false; // it was used as a lock or a counter

    bool exists() const { return value || items; }
    RespType type() const { return items ? respTypeOf(items->type()) : RespType::String; }

    // Makes the key a plain string. Keeps the expiry and the content type. Writes an error, and returns
    // false, if the value is too large.
    [[nodiscard]] bool assign(QByteArray bytes, RespWriter& to);
    [[nodiscard]] bool fits(qint64 bytes, RespWriter& to) const;
    // A time that has passed removes the value.
    void expire(std::optional<Expiry> at);
    void remove();

    Value item(const QByteArray& name) const { return items ? items->find(name) : std::nullopt; }
    std::vector<CellItems::Item> allItems() const;
    // Call this before a command adds the words after its key to `items`, which then exist. Writes an error,
    // and returns false, if the words certainly do not fit. The write checks the exact size.
    [[nodiscard]] bool beginAdding(crdt::Type kind, const RespWords& words, RespWriter& to);
    // Returns true if the item has existed. Removing the last one removes the key.
    bool removeItem(const QByteArray& name);

    // These write an error if they return true.
    bool refusesSiblings(RespWriter& to) const;
    bool refusesType(RespType wanted, RespWriter& to) const;
    // For a reply that can repeat an item, and so be far larger than the value.
    bool refusesReply(qsizetype bytes, RespWriter& to) const;
};

using CellFunction = void (*)(Cell& cell, const RespWords& words, RespWriter& to);

// These write Redis's error if they return nothing.
std::optional<qint64> integerIn(const QByteArray& word, RespWriter& to);
struct TimeKind {
    qint64 unitMs = 1;
    bool isAbsolute = false;
    bool mustBePositive = true;
};
std::optional<Cell::Expiry> expiryIn(const RespWords& words, size_t at, TimeKind kind, qint64 nowMs,
                                     RespWriter& to);

} // namespace ringmaster
