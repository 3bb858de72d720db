// SPDX-License-Identifier: GPL-3.0-or-later
// A value with everything that a write stores beside its bytes. Client, admin and window pass values as this
// struct, so that a tool cannot copy the bytes and forget the rest. Pure.
//
// Whether a value is strict depends on the name of its key: see ClientValue::isStrict() and rewrite.h.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QString>

#include <chrono>
#include <optional>

namespace ringmaster {

struct WholeValue {
    QByteArray bytes = {};
    QByteArray contentType = {}; // empty: none
    std::chrono::seconds ttl{0}; // counted from the write; 0: the value does not expire
    // Where the TTL is the rest of an earlier one: its exact end by the nodes' clocks, because the rest is
    // rounded up. 0: none. Values that differ only in this are equal.
    qint64 expiresMs = 0;
    friend bool operator==(const WholeValue& a, const WholeValue& b)
    {
        return a.bytes == b.bytes && a.contentType == b.contentType && a.ttl == b.ttl;
    }
};

// The parts of a value that a user has asked to change. A part that is not set stays as it is.
struct ValueChange {
    std::optional<QByteArray> bytes = {};
    std::optional<QByteArray> contentType = {};   // empty: removes the type
    std::optional<std::chrono::seconds> ttl = {}; // 0: removes the expiry
    qint64 expiresMs = 0;                         // belongs to `ttl`; see WholeValue
    friend bool operator==(const ValueChange&, const ValueChange&) = default;

    // Returns the change that replaces every part.
    static ValueChange to(const WholeValue& value);
    WholeValue appliedTo(const WholeValue& value) const;
};

// Reads a content type that a person has typed, such as "text/html; charset=utf-8". An empty text and
// "application/octet-stream" mean none. Returns Malformed unless it is TYPE/SUBTYPE, and a node can store it.
[[nodiscard]] Result<QByteArray> parseContentType(const QString& text);

} // namespace ringmaster
