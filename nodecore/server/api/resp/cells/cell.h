// SPDX-License-Identifier: GPL-3.0-or-later
// One key as Redis sees it. A command, a transaction and a script are all functions that change a cell and
// write a reply. They have no other effect, so they can run on any thread, and again if the key has changed
// meanwhile.
#pragma once

#include "nodecore/engine/version/expiry.h"
#include "nodecore/server/api/resp/reply_writer.h"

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

    QByteArray key; // empty: the function has no key
    qint64 nowMs = 0;
    qsizetype maxBytes = 0; // of a value
    Value value;
    std::optional<Expiry> expiry;
    QByteArray contentType;
    SiblingSet read;
    std::vector<Dot> dots;    // of the values that were read
    bool takesNewest = false; // of several values; otherwise they are an error
    bool isChanged = false;
    bool needsAgreement = false; // it was used as a lock or a counter

    // Keeps the expiry and the content type. Writes an error, and returns false, if the value is too large.
    [[nodiscard]] bool assign(QByteArray bytes, RespWriter& to);
    [[nodiscard]] bool fits(qint64 bytes, RespWriter& to) const;
    // A time that has passed removes the value.
    void expire(std::optional<Expiry> at);
    void remove();
    // Writes an error, and returns true, if the key has several values.
    bool refusesSiblings(RespWriter& to) const;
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
