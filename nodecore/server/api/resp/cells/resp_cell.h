// SPDX-License-Identifier: GPL-3.0-or-later
// A cell as Redis sees it, with Redis's types, limits and errors. A command, a transaction and a script are
// all functions that change such a cell and write a reply.
#pragma once

#include "nodecore/engine/version/kinds.h"
#include "nodecore/server/api/resp/reply_writer.h"
#include "nodecore/server/modify/cell.h"

#include <optional>
#include <vector>

namespace ringmaster {

using RespWords = std::vector<QByteArray>;

enum class RespType : quint8 { String, Hash, Set };

// A counter is a string, and so is a plain value, which has no crdt::Type.
RespType respTypeOf(std::optional<crdt::Type> type);

inline constexpr char wrongTypeMessage[] = "Operation against a key holding the wrong kind of value";

struct RespCell : Cell {
    struct Terms {
        qsizetype prefixBytes = 0; // of the client's database in the key; a script does not see them
        qsizetype maxBytes = 0;    // of a value
        bool takesNewest = false;  // of several values; otherwise they are an error
    };

    Terms terms;

    const KindTraits& traits() const { return items ? traitsOf(items->type()) : plainKind; }

    // Calls setValue(); or writes an error, and returns false, if the value is too large.
    [[nodiscard]] bool assign(QByteArray bytes, RespWriter& to);
    [[nodiscard]] bool fits(qint64 bytes, RespWriter& to) const;
    // Call this before a command adds the words after its key to `items`, which then exist. Writes an error,
    // and returns false, if the words certainly do not fit. The write checks the exact size.
    [[nodiscard]] bool beginAdding(crdt::Type kind, const RespWords& words, RespWriter& to);

    // These write an error if they return true.
    bool refusesSiblings(RespWriter& to) const;
    bool refusesType(RespType wanted, RespWriter& to) const;
    // For a reply that can repeat an item, and so be far larger than the value.
    bool refusesReply(qsizetype bytes, RespWriter& to) const;
};

using CellFunction = void (*)(RespCell& cell, const RespWords& words, RespWriter& to);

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
