// SPDX-License-Identifier: GPL-3.0-or-later
// Accepts each sequence number at most once, also if numbers arrive out of order (RFC 4303, section 3.4.3).
#pragma once

#include <QtGlobal>

namespace ringmaster {

class SequenceWindow {
public:
    // A number that is this far behind the highest one, or further, is refused.
    static constexpr quint64 width = 64;

    // Returns true if the number is new, and remembers it. Pass only numbers that are authenticated.
    [[nodiscard]] bool accept(quint64 sequence)
    {
        if (sequence > m_highest) {
            m_seen = sequence - m_highest < width ? m_seen << (sequence - m_highest) : 0;
            m_highest = sequence;
        }
        const quint64 behind = m_highest - sequence;
        if (behind >= width || (m_seen >> behind & 1) != 0)
            return false;
        m_seen |= quint64{1} << behind;
        return true;
    }

private:
    quint64 m_highest = 0;
    quint64 m_seen = 0; // bit i: m_highest - i was accepted
};

} // namespace ringmaster
