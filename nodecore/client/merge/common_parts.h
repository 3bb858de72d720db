// SPDX-License-Identifier: GPL-3.0-or-later
// The longest common subsequence of two lists of texts, by dynamic programming (Wagner, Fischer 1974). Equal
// beginnings and ends are taken off first, which is most of what two siblings have.
#pragma once

#include <QList>
#include <QString>

namespace ringmaster {

struct CommonPart {
    int a = 0; // index in the first list
    int b = 0; // and in the second
};

// They take a few milliseconds.
inline constexpr qint64 usualComparisons = 4'000'000;

// Ascending in both. Lists that would need more comparisons have only their equal beginnings and ends in
// common.
QList<CommonPart> commonParts(const QStringList& a, const QStringList& b,
                              qint64 mostComparisons = usualComparisons);

} // namespace ringmaster
