// SPDX-License-Identifier: GPL-3.0-or-later
// Lua's matcher cannot be interrupted, and a short pattern can keep it busy for years. This rehearses a
// search and counts the steps.
#pragma once

#include <QByteArrayView>

#include <bitset>
#include <functional>

namespace ringmaster {

using ByteSet = std::bitset<256>;

struct PatternSearch {
    QByteArrayView text;
    QByteArrayView pattern; // without the anchor
    bool isAnchored = false;
    bool findsAll = false;
    std::function<ByteSet(QByteArrayView)> membersOf; // of a class such as %d or [^a-f]
};

bool endsWithin(qint64 steps, const PatternSearch& search);

} // namespace ringmaster
