// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/line_merge.h"

#include "nodecore/client/merge/common_parts.h"

#include <algorithm>
#include <span>

namespace ringmaster {

namespace {

// One version's change of the ancestor. Place 2i is the gap before line i, and place 2i + 1 is that line.
struct Hunk {
    int version = 0;
    int begin = 0;
    int end = 0; // the first place after the change
    QByteArray lines;
};

// Latin-1 keeps every byte.
QStringList linesOfText(const QByteArray& terminated)
{
    return QString::fromLatin1(terminated.chopped(1)).split(u'\n');
}

QByteArray textOfLines(const QStringList& lines, qsizetype begin, qsizetype end)
{
    return begin == end ? QByteArray() : lines.sliced(begin, end - begin).join(u'\n').toLatin1() + '\n';
}

PartContent unlessEmpty(const QByteArray& lines)
{
    return lines.isEmpty() ? PartContent() : lines;
}

qint64 comparisonsForEach(const QList<QStringList>& versions)
{
    return 2 * usualComparisons / versions.size();
}

QStringList linesOfAll(const QList<QStringList>& versions)
{
    QStringList shared = versions.first();
    for (const QStringList& version : versions.sliced(1)) {
        for (const CommonPart& part :
             commonParts(std::exchange(shared, {}), version, comparisonsForEach(versions)))
            shared.append(version.at(part.b));
    }
    return shared;
}

// Sorted by their beginning.
std::vector<Hunk> hunksOf(const QStringList& base, const QList<QStringList>& versions)
{
    std::vector<Hunk> hunks;
    for (int version = 0; version < versions.size(); ++version) {
        const QStringList& lines = versions.at(version);
        QList<CommonPart> common = commonParts(base, lines, comparisonsForEach(versions));
        common.append({static_cast<int>(base.size()), static_cast<int>(lines.size())});
        CommonPart next;
        for (const CommonPart& part : std::as_const(common)) {
            const bool replaces = part.a > next.a;
            if (replaces || part.b > next.b)
                hunks.push_back({.version = version,
                                 .begin = 2 * next.a + (replaces ? 1 : 0),
                                 .end = 2 * part.a + (replaces ? 0 : 1),
                                 .lines = textOfLines(lines, next.b, part.b)});
            next = {part.a + 1, part.b + 1};
        }
    }
    std::ranges::stable_sort(hunks, {}, &Hunk::begin);
    return hunks;
}

// The ancestor's lines from begin to end, and what these hunks make of them in each version.
MergePart partOfLines(const QStringList& base, int begin, int end, std::span<const Hunk> hunks,
                      qsizetype versions)
{
    QList<PartContent> contents;
    for (int version = 0; version < versions; ++version) {
        QByteArray text;
        int line = begin;
        for (const Hunk& hunk : hunks) {
            if (hunk.version == version)
                text += textOfLines(base, std::exchange(line, hunk.end / 2), hunk.begin / 2) + hunk.lines;
        }
        contents.append(unlessEmpty(text + textOfLines(base, line, end)));
    }
    MergePart part = MergePart::of(unlessEmpty(textOfLines(base, begin, end)), contents);
    if (part.state == MergePart::State::Clash && !part.before) {
        part.combined.emplace();
        for (const PartContent& added : part.changes())
            *part.combined += *added;
    }
    return part;
}

} // namespace

LineParts splitLines(const PartContent& ancestor, const QByteArrayList& versions)
{
    const bool hasReturns =
        std::ranges::any_of(versions, [](const QByteArray& text) { return text.contains("\r\n"); });
    LineParts split{.parts = {}, .lineEnd = hasReturns ? "\r\n" : "\n"};
    QList<QStringList> lines;
    for (const QByteArray& version : versions)
        lines.append(linesOfText(version + split.lineEnd));
    const QStringList base = ancestor ? linesOfText(*ancestor + split.lineEnd) : linesOfAll(lines);

    int done = 0;
    int number = 1;
    const auto addUntil = [&](int end, std::span<const Hunk> changes) {
        if (end == done && changes.empty())
            return;
        MergePart part = partOfLines(base, std::exchange(done, end), end, changes, versions.size());
        part.line = number;
        number += static_cast<int>(part.versions.first().value_or(QByteArray()).count('\n'));
        split.parts.append(part);
    };
    const std::vector<Hunk> hunks = hunksOf(base, lines);
    for (auto first = hunks.begin(), last = first; first != hunks.end(); first = last) {
        int end = first->end;
        for (; last != hunks.end() && last->begin < end; ++last)
            end = std::max(end, last->end);
        addUntil(first->begin / 2, {});
        addUntil(end / 2, {first, last});
    }
    addUntil(static_cast<int>(base.size()), {});
    return split;
}

QByteArray joinLines(const QList<PartContent>& contents, const QByteArray& lineEnd)
{
    QByteArray text;
    for (const PartContent& content : contents)
        text += content.value_or(QByteArray());
    text.chop(text.endsWith(lineEnd) ? lineEnd.size() : 1);
    return text;
}

} // namespace ringmaster
