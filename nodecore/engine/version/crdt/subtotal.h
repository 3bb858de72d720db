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

        void write(ByteWriter& to) const
        {
            const Sum zigzag = (sum << 1U) ^ -(sum >> 127U);
            to.varint(upTo);
            to.varint(static_cast<quint64>(zigzag));
            to.varint(static_cast<quint64>(zigzag >> 64U));
        }
        static Mark read(ByteReader& from)
        {
            const quint64 counter = from.varint();
            Sum zigzag = from.varint();
            zigzag |= Sum{from.varint()} << 64U;
            return {counter, (zigzag >> 1U) ^ -(zigzag & 1U)};
        }
    };
    Mark added = {};
    Mark removed = {};
    // The subtotals that were folded into this one. Here `upTo` is their number.
    Mark absorbed = {};

    bool isLive() const { return removed.upTo < added.upTo; }
    Sum rest() const { return added.sum - removed.sum + (isLive() ? absorbed.sum : 0); }
    Subtotal joined(const Subtotal& other) const
    {
        return {std::max(added, other.added), std::max(removed, other.removed),
                std::max(absorbed, other.absorbed)};
    }
    void absorb(const Subtotal& other)
    {
        absorbed.upTo += 1 + other.absorbed.upTo;
        absorbed.sum += other.rest();
    }

    QByteArray encoded() const
    {
        ByteWriter to;
        added.write(to);
        removed.write(to);
        if (absorbed != Mark())
            absorbed.write(to);
        return to.take();
    }

    static std::optional<Subtotal> decode(QByteArrayView bytes)
    {
        ByteReader from(bytes);
        Subtotal subtotal{Mark::read(from), Mark::read(from)};
        if (from.remaining() > 0) {
            subtotal.absorbed = Mark::read(from);
            if (subtotal.absorbed == Mark())
                return std::nullopt;
        }
        return from.finished() ? std::optional(subtotal) : std::nullopt;
    }
};

} // namespace ringmaster::crdt
