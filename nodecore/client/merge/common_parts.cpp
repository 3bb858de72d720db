// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/common_parts.h"

#include <vector>

namespace ringmaster {

namespace {

constexpr qint64 mostCells = 4'000'000;

// Of the middle parts: a from `begin` to `aEnd`, b from `begin` to `bEnd`.
void addMiddle(const QStringList& a, const QStringList& b, int begin, int aEnd, int bEnd,
               QList<CommonPart>& to)
{
    const int rows = aEnd - begin;
    const int columns = bEnd - begin;
    if (rows == 0 || columns == 0 || qint64(rows) * columns > mostCells)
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

QList<CommonPart> commonParts(const QStringList& a, const QStringList& b)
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
    addMiddle(a, b, begin, aSize - same, bSize - same, parts);
    for (int i = same; i > 0; --i)
        parts.append({aSize - i, bSize - i});
    return parts;
}

QStringList splitWords(const QString& text)
{
    enum class Kind { Word, Blank, Other };
    const auto kindOf = [](QChar c) {
        return c.isLetterOrNumber() || c == QLatin1Char('_') ? Kind::Word
               : c.isSpace()                                 ? Kind::Blank
                                                             : Kind::Other;
    };
    QStringList words;
    Kind last = Kind::Other;
    for (const QChar c : text) {
        const Kind kind = kindOf(c);
        if (!words.isEmpty() && kind == last && kind != Kind::Other)
            words.last() += c;
        else
            words.append(c);
        last = kind;
    }
    return words;
}

} // namespace ringmaster
