// SPDX-License-Identifier: GPL-3.0-or-later
// Patterns for keys: * for any bytes, ? for one, [a-c] and [^a-c] for one of a class, \ before a literal
// byte.
#pragma once

#include <QByteArrayView>

#include <array>
#include <bitset>

namespace ringmaster {

// Matches in one pass over the text, whatever the pattern: a bit stands for each element of the pattern that
// the text may have reached (Baeza-Yates and Gonnet, "A New Approach to Text Searching", 1992).
class Glob {
public:
    static constexpr qsizetype maxBytes = 256;

    // A pattern of more than maxBytes matches nothing.
    explicit Glob(QByteArrayView pattern);

    bool matches(QByteArrayView text) const;

private:
    // Bit i: i elements have matched. A * is no element.
    using Positions = std::bitset<maxBytes + 1>;

    std::array<Positions, 256> m_passedBy; // for each byte, the positions whose next element matches it
    Positions m_stars;                     // a * lets the text stay at these
    Positions m_end;
};

// Returns the bytes that every match begins with.
QByteArray literalPrefixOf(QByteArrayView pattern);

} // namespace ringmaster
