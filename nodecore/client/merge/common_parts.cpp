// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/common_parts.h"

#include <vector>

namespace ringmaster {

namespace {

// Of the middle parts: a from `begin` to `aEnd`, b from `begin` to `bEnd`.
void addMiddle(const QStringList& a, const QStringList& b, int begin, int aEnd, int bEnd,
               QList<CommonPart>& to)
{
    const int rows = aEnd - begin;
    const int columns = bEnd - begin;
    if (rows == 0 || columns == 0)
        return;
    // longest[i][j]: of what follows a[begin + i] and b[begin + j].
    std::vector<int> longest(size_t(rows + 1) * size_t(columns + 1));
    const auto at = [&](int i, int j) -> int& {
        return longest[size_t(i) * size_t(columns + 1) + size_t(j)];
    };
    for (int i = rows - 1; i >= 0; --i) {
        for (int j = columns - 1; j >= 0; --j)
            at(i, j) =
                a.at(begin + i) == b.at(begin + j) ? at(i + 1, j + 1) + 1 : qMax(at(i + 1, j), at(i, j + 1));
    }
    for (int i = 0, j = 0; i < rows && j < columns;) {
        if (a.at(begin + i) == b.at(begin + j))
            to.append({begin + i++, begin + j++});
        else if (at(i + 1, j) >= at(i, j + 1))
            ++i;
        else
            ++j;
    }
}

} // namespace

QList<CommonPart> commonParts(const QStringList& a, const QStringList& b, qint64 mostComparisons)
{
    const int aSize = static_cast<int>(a.size());
    const int bSize = static_cast<int>(b.size());
    int begin = 0;
    while (begin < aSize && begin < bSize && a.at(begin) == b.at(begin))
        ++begin;
    int same = 0; // at the end
    while (same < aSize - begin && same < bSize - begin && a.at(aSize - 1 - same) == b.at(bSize - 1 - same))
        ++same;
    QList<CommonPart> parts;
    for (int i = 0; i < begin; ++i)
        parts.append({i, i});
    if (qint64(aSize - same - begin) * (bSize - same - begin) <= mostComparisons)
        addMiddle(a, b, begin, aSize - same, bSize - same, parts);
    for (int i = same; i > 0; --i)
        parts.append({aSize - i, bSize - i});
    return parts;
}

} // namespace ringmaster
