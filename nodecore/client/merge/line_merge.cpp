// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/merge/line_merge.h"

#include "nodecore/client/merge/common_parts.h"

#include <algorithm>
#include <span>

namespace ringmaster {

namespace {

// One version's change of the ancestor's lines from begin to before end.
struct Hunk {
    int version = 0;
    int begin = 0;
    int end = 0;
    int shift = 0;  // the number of lines that the version has gained before this hunk
    int growth = 0; // and by this hunk
    QByteArray lines;
    // Among repeated lines, a diff cannot tell which copy came or went. The change lies within these lines.
    int earliest = 0;
    int latest = 0;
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

QStringList linesOfAll(const QList<QStringList>& versions)
{
    QStringList shared = versions.first();
    for (const QStringList& version : versions.sliced(1)) {
        for (const CommonPart& part : commonParts(std::exchange(shared, {}), version))
            shared.append(version.at(part.b));
    }
    return shared;
}

// hunks: all of the version with these lines, in their order.
void reachOverRepeats(std::span<Hunk> hunks, const QStringList& base, const QStringList& lines)
{
    const auto repeats = [](const QStringList& text, int line, int step) {
        return line + step >= 0 && line + step < text.size() && text.at(line) == text.at(line + step);
    };
    for (size_t at = 0; at < hunks.size(); ++at) {
        Hunk& hunk = hunks[at];
        if (hunk.growth == 0)
            continue;
        const auto isRepeat = [&](int line, int shift, int inwards) {
            return repeats(base, line, inwards) || repeats(lines, line + shift, inwards) ||
                   (hunk.growth > 0 ? repeats(lines, line + shift, inwards * hunk.growth)
                                    : repeats(base, line, -inwards * hunk.growth));
        };
        const int previous = at > 0 ? hunks[at - 1].end : 0;
        const qsizetype next = at + 1 < hunks.size() ? hunks[at + 1].begin : base.size();
        while (hunk.earliest > previous && isRepeat(hunk.earliest - 1, hunk.shift, 1))
            --hunk.earliest;
        while (hunk.latest < next && isRepeat(hunk.latest, hunk.shift + hunk.growth, -1))
            ++hunk.latest;
    }
}

// Sorted for firstGroupOf().
std::vector<Hunk> hunksOf(const QStringList& base, const QList<QStringList>& versions)
{
    std::vector<Hunk> hunks;
    for (int version = 0; version < versions.size(); ++version) {
        const QStringList& lines = versions.at(version);
        QList<CommonPart> common = commonParts(base, lines);
        common.append({static_cast<int>(base.size()), static_cast<int>(lines.size())});
        const size_t first = hunks.size();
        CommonPart next;
        for (const CommonPart& part : std::as_const(common)) {
            if (part.a > next.a || part.b > next.b)
                hunks.push_back({.version = version,
                                 .begin = next.a,
                                 .end = part.a,
                                 .shift = next.b - next.a,
                                 .growth = (part.b - next.b) - (part.a - next.a),
                                 .lines = textOfLines(lines, next.b, part.b),
                                 .earliest = next.a,
                                 .latest = part.a});
            next = {part.a + 1, part.b + 1};
        }
        reachOverRepeats(std::span(hunks).subspan(first), base, lines);
    }
    std::ranges::stable_sort(hunks, {},
                             [](const Hunk& hunk) { return std::pair(hunk.earliest, hunk.growth == 0); });
    return hunks;
}

// Returns the first hunk and those that cannot be decided apart from it.
std::span<const Hunk> firstGroupOf(std::span<const Hunk> hunks)
{
    size_t count = 0;
    int end = hunks.front().latest;
    int unevenEnd = -1; // of the hunks that change the number of lines
    for (const Hunk& hunk : hunks) {
        if (hunk.earliest > end || (hunk.earliest == end && hunk.growth == 0 && unevenEnd < end))
            break;
        end = std::max(end, hunk.latest);
        if (hunk.growth != 0)
            unevenEnd = std::max(unevenEnd, hunk.latest);
        ++count;
    }
    return hunks.first(count);
}

// The ancestor's lines from begin to end, and what these hunks make of them in each version. The hunks
// number the forks after the versions.
MergePart partOfLines(const QStringList& base, int begin, int end, std::span<const Hunk> hunks,
                      qsizetype versions, QList<MergeFork> forks)
{
    QList<PartContent> contents;
    for (int version = 0; version < versions + forks.size(); ++version) {
        QByteArray text;
        int line = begin;
        for (const Hunk& hunk : hunks) {
            if (hunk.version == version)
                text += textOfLines(base, std::exchange(line, hunk.end), hunk.begin) + hunk.lines;
        }
        contents.append(unlessEmpty(text + textOfLines(base, line, end)));
    }
    for (MergeFork& fork : forks)
        fork.content = contents.takeAt(versions);
    MergePart part = MergePart::of(unlessEmpty(textOfLines(base, begin, end)), contents, forks);
    if (part.state == MergePart::State::Clash && !part.before && !part.hasDisputedRevert()) {
        part.combined.emplace();
        for (const PartContent& added : part.changes())
            *part.combined += *added;
    }
    return part;
}

} // namespace

LineParts splitLines(const PartContent& ancestor, const QByteArrayList& versions,
                     const QList<MergeFork>& forks)
{
    const bool hasReturns =
        std::ranges::any_of(versions, [](const QByteArray& text) { return text.contains("\r\n"); });
    LineParts split{.parts = {}, .lineEnd = hasReturns ? "\r\n" : "\n"};
    QList<QStringList> lines;
    for (const QByteArray& version : versions)
        lines.append(linesOfText(version + split.lineEnd));
    const QStringList base = ancestor ? linesOfText(*ancestor + split.lineEnd) : linesOfAll(lines);
    for (const MergeFork& fork : forks)
        lines.append(linesOfText(fork.content.value_or(QByteArray()) + split.lineEnd));

    int done = 0;
    int number = 1;
    const auto addUntil = [&](int end, std::span<const Hunk> changes) {
        if (end == done && changes.empty())
            return;
        MergePart part = partOfLines(base, std::exchange(done, end), end, changes, versions.size(), forks);
        part.line = number;
        number += static_cast<int>(part.versions.first().value_or(QByteArray()).count('\n'));
        split.parts.append(part);
    };
    const std::vector<Hunk> hunks = hunksOf(base, lines);
    for (std::span<const Hunk> rest = hunks; !rest.empty();) {
        const std::span<const Hunk> group = firstGroupOf(rest);
        addUntil(std::ranges::min_element(group, {}, &Hunk::begin)->begin, {});
        addUntil(std::ranges::max_element(group, {}, &Hunk::end)->end, group);
        rest = rest.subspan(group.size());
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
