// SPDX-License-Identifier: GPL-3.0-or-later
// One dotted fact about a member, a field or a counter, and the item that such facts add up to.
#pragma once

#include "nodecore/engine/version/crdt/subtotal.h"
#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/engine/version/version_vector.h"

#include <span>
#include <string_view>
#include <tuple>

namespace ringmaster::crdt {

// Refers to bytes that its State owns.
struct Entry {
    enum class Kind : quint8 { Bytes, Number, Subtotal }; // stored

    Type type = Type::Counter;
    Kind kind = Kind::Bytes;
    std::string_view name;
    Dot dot;                  // of the write; for a subtotal, of its first increment
    std::string_view payload; // the bytes, the number in decimal, or the encoded Subtotal

    auto place() const { return std::tuple(type, name); }
    auto identity() const { return std::tuple(type, name, dot, kind); }
    Subtotal subtotal() const { return Subtotal::decode(payload).value_or(Subtotal()); }
    bool isLive() const { return kind != Kind::Subtotal || subtotal().isLive(); }
    // True if the name and the payload suit the type and the kind.
    bool isValid() const;
};

inline std::string_view viewOf(QByteArrayView bytes)
{
    return {bytes.data(), static_cast<size_t>(bytes.size())};
}

// For these two, the entries have one place. Of concurrent values the greatest in byte order counts, and the
// subtotals are added to it if it is a number.
//
// Returns nothing if no entry is live.
std::optional<Item> itemOf(std::span<const Entry> entries);
// Returns nothing if the value is no number.
std::optional<Sum> sumOf(std::span<const Entry> entries);

} // namespace ringmaster::crdt
