// SPDX-License-Identifier: GPL-3.0-or-later
// What one actor has added to a counter in one run of increments, and how much of that was removed.
// A plain value.
#pragma once

#include "nodecore/base/bytes.h"

#include <algorithm>
#include <limits>
#include <optional>

namespace ringmaster::crdt {

// Two's complement. One actor's share may exceed 64 bits while the counter does not.
__extension__ using Sum = unsigned __int128;

// Returns the nearest number of 64 bits.
constexpr qint64 clamped(Sum sum)
{
    using Limits = std::numeric_limits<qint64>;
    if (const auto low = static_cast<qint64>(sum); static_cast<Sum>(low) == sum)
        return low;
    return sum >> 127U == 0 ? Limits::max() : Limits::min();
}

struct Subtotal {
    // The sum of the run's increments up to a counter of its actor.
    struct Mark {
        quint64 upTo = 0;
        Sum sum = 0;
        friend auto operator<=>(const Mark&, const Mark&) = default;
    };
    Mark added = {};
    Mark removed = {};

    bool isLive() const { return removed.upTo < added.upTo; }
    Sum rest() const { return added.sum - removed.sum; }
    Subtotal joined(const Subtotal& other) const
    {
        return {std::max(added, other.added), std::max(removed, other.removed)};
    }

    QByteArray encoded() const
    {
        ByteWriter to;
        for (const Mark& mark : {added, removed}) {
            const Sum zigzag = (mark.sum << 1U) ^ -(mark.sum >> 127U);
            to.varint(mark.upTo);
            to.varint(static_cast<quint64>(zigzag));
            to.varint(static_cast<quint64>(zigzag >> 64U));
        }
        return to.take();
    }

    static std::optional<Subtotal> decode(QByteArrayView bytes)
    {
        ByteReader from(bytes);
        Subtotal subtotal;
        for (Mark* mark : {&subtotal.added, &subtotal.removed}) {
            mark->upTo = from.varint();
            Sum zigzag = from.varint();
            zigzag |= Sum{from.varint()} << 64U;
            mark->sum = (zigzag >> 1U) ^ -(zigzag & 1U);
        }
        return from.finished() ? std::optional(subtotal) : std::nullopt;
    }
};

} // namespace ringmaster::crdt
