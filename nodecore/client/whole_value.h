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
    friend bool operator==(const WholeValue&, const WholeValue&) = default;
};

// The parts of a value that a user has asked to change. A part that is not set stays as it is.
struct ValueChange {
    std::optional<QByteArray> bytes = {};
    std::optional<QByteArray> contentType = {};   // empty: removes the type
    std::optional<std::chrono::seconds> ttl = {}; // 0: removes the expiry
    friend bool operator==(const ValueChange&, const ValueChange&) = default;

    // Returns the change that replaces every part.
    static ValueChange to(const WholeValue& value);
    WholeValue appliedTo(const WholeValue& value) const;
};

// Reads a content type that a person has typed, such as "text/html; charset=utf-8". An empty text and
// "application/octet-stream" mean none. Returns Malformed unless it is TYPE/SUBTYPE, and a node can store it.
[[nodiscard]] Result<QByteArray> parseContentType(const QString& text);

} // namespace ringmaster
