// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/line_merge.h"

#include "nodecore/client/merge/common_parts.h"

#include <QMap>

namespace ringmaster {

namespace {

QMap<int, int> matched(const QStringList& from, const QStringList& to)
{
    QMap<int, int> matches;
    for (const CommonPart& part : commonParts(from, to))
        matches.insert(part.a, part.b);
    return matches;
}

struct Chunk {
    QStringList ancestor;
    QStringList a;
    QStringList b;
};

// Where only one text differs from the ancestor, it counts.
void addChunk(const Chunk& chunk, QStringList& to, int& clashes)
{
    if (chunk.a == chunk.b || chunk.b == chunk.ancestor) {
        to += chunk.a;
    } else if (chunk.a == chunk.ancestor) {
        to += chunk.b;
    } else {
        to += chunk.a + chunk.b;
        ++clashes;
    }
}

} // namespace

LineMerge mergeLines(const std::optional<QString>& ancestor, const QString& a, const QString& b)
{
    const QStringList aLines = a.split(QLatin1Char('\n'));
    const QStringList bLines = b.split(QLatin1Char('\n'));
    // Without an ancestor, the lines that both have stand for it: the rest of either text is then an
    // addition.
    QStringList base;
    if (ancestor) {
        base = ancestor->split(QLatin1Char('\n'));
    } else {
        for (const CommonPart& part : commonParts(aLines, bLines))
            base.append(aLines.at(part.a));
    }
    const QMap<int, int> inA = matched(base, aLines);
    const QMap<int, int> inB = matched(base, bLines);

    LineMerge merge;
    QStringList merged;
    int baseAt = 0;
    int aAt = 0;
    int bAt = 0;
    const auto takeUntil = [&](int baseEnd, int aEnd, int bEnd) {
        addChunk(
            {base.mid(baseAt, baseEnd - baseAt), aLines.mid(aAt, aEnd - aAt), bLines.mid(bAt, bEnd - bAt)},
            merged, merge.clashes);
    };
    for (int line = 0; line < base.size(); ++line) {
        if (!inA.contains(line) || !inB.contains(line))
            continue;
        takeUntil(line, inA.value(line), inB.value(line));
        merged.append(base.at(line));
        baseAt = line + 1;
        aAt = inA.value(line) + 1;
        bAt = inB.value(line) + 1;
    }
    takeUntil(static_cast<int>(base.size()), static_cast<int>(aLines.size()),
              static_cast<int>(bLines.size()));
    merge.text = merged.join(QLatin1Char('\n'));
    return merge;
}

} // namespace ringmaster
