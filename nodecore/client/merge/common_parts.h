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

// Ascending in both. Lists that are too long to compare in a few milliseconds have only their equal
// beginnings and ends in common.
QList<CommonPart> commonParts(const QStringList& a, const QStringList& b);

// Words, runs of blanks, and single other characters: "a b!" gives "a", " ", "b", "!".
QStringList splitWords(const QString& text);

} // namespace ringmaster
