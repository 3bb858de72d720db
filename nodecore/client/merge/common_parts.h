// SPDX-License-Identifier: GPL-3.0-or-later
// A common subsequence of two lists, by the library dtl (Wu, Manber, Myers, "An O(NP) sequence comparison
// algorithm"). It is the longest one unless thousands of the elements that both lists have are out of order.
#pragma once

#include <QList>
#include <QString>

#include <vector>

namespace ringmaster {

struct CommonPart {
    int a = 0; // index in the first list
    int b = 0; // and in the second
};

// Ascending in both. REQUIRES: the numbers count up from 0, as indexes into a table of the distinct elements.
QList<CommonPart> commonParts(const std::vector<int>& a, const std::vector<int>& b);
QList<CommonPart> commonParts(const QStringList& a, const QStringList& b);

} // namespace ringmaster
