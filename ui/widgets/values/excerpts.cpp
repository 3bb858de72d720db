// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/excerpts.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"

#include <QMap>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype longestUnmarkedText = 12;

bool isInWord(char byte)
{
    return static_cast<uchar>(byte) >= 0x80 || QChar::isLetterOrNumber(static_cast<uchar>(byte));
}

// Characters of three bytes and more are mostly wide.
int widthOfByte(char byte)
{
    const auto value = static_cast<uchar>(byte);
    if (value >= 0xE0)
        return 2;
    return value >= 0x80 && value < 0xC0 ? 0 : 1;
}

qsizetype placeAfter(const QByteArray& text, qsizetype from, int width)
{
    while (from < text.size() && widthOfByte(text.at(from)) <= width)
        width -= widthOfByte(text.at(from++));
    return from;
}

qsizetype placeBefore(const QByteArray& text, qsizetype from, int width)
{
    while (from > 0 && widthOfByte(text.at(from - 1)) <= width)
        width -= widthOfByte(text.at(--from));
    while (continuesCharacter(text, from))
        ++from;
    return from;
}

// For each place at which the text parts from another, the end of what differs.
QMap<qsizetype, qsizetype> differencesOf(const QByteArray& text, const QByteArrayList& all)
{
    QMap<qsizetype, qsizetype> differences;
    for (const QByteArray& other : all) {
        if (other == text)
            continue;
        qsizetype begin = std::ranges::mismatch(text, other).in1 - text.begin();
        while (begin > 0 && continuesCharacter(text, begin))
            --begin;
        const qsizetype end =
            text.rend() -
            std::mismatch(text.rbegin(), text.rend() - begin, other.rbegin(), other.rend() - begin).first;
        differences.insert(begin, std::min(end, differences.value(begin, end)));
    }
    return differences;
}

QString shownPiece(const QByteArray& text, qsizetype begin, qsizetype end)
{
    return visibleText(textFromUtf8(text.mid(begin, end - begin)));
}

// begin, end: of the line. The mark grows to whole words.
Excerpt excerptAround(const QByteArray& text, qsizetype begin, qsizetype end, qsizetype markBegin,
                      qsizetype markEnd)
{
    markEnd = std::min(markEnd, end);
    while (markBegin > begin && isInWord(text.at(markBegin - 1)))
        --markBegin;
    while (markEnd < end && isInWord(text.at(markEnd)))
        ++markEnd;
    Excerpt excerpt{.text = (begin > 0 ? u"…"_s : QString()) + shownPiece(text, begin, markBegin)};
    excerpt.markBegin = excerpt.text.size();
    excerpt.text += shownPiece(text, markBegin, markEnd);
    excerpt.markEnd = text.size() > longestUnmarkedText ? excerpt.text.size() : excerpt.markBegin;
    excerpt.text += shownPiece(text, markEnd, end) + (end < text.size() ? u"…"_s : QString());
    return excerpt;
}

} // namespace

// Where a line begins depends only on bytes before the difference, so both texts show the same place.
QList<Excerpt> excerptsOf(const QByteArray& text, const QByteArrayList& all, int room,
                          const QByteArray& original)
{
    const int width = std::max(room, 8) - 2; // without the two …
    const auto fits = [room](const QByteArray& each) { return placeAfter(each, 0, room) == each.size(); };
    const bool allFit = fits(text) && std::ranges::all_of(all, fits);
    const QMap<qsizetype, qsizetype> differences = differencesOf(text, all);
    const qsizetype firstChange = differencesOf(text, {original}).keys().value(0, text.size() + 1);
    QList<Excerpt> lines;
    for (auto first = differences.begin(); first != differences.end();) {
        const bool isNearBeginning = allFit || first.key() <= placeAfter(text, 0, width - 4);
        const qsizetype begin = isNearBeginning ? 0 : placeBefore(text, first.key(), width / 2 - 1);
        const qsizetype end = fits(text) ? text.size() : placeAfter(text, begin, width);
        const qsizetype shownUpTo = std::max(first.key(), allFit ? end : placeAfter(text, begin, width - 2));
        const auto marked = differences.lowerBound(std::max(first.key(), firstChange));
        if (marked != differences.end() && marked.key() <= shownUpTo)
            lines.append(excerptAround(text, begin, end, marked.key(), marked.value()));
        else
            lines.append({.text = excerptAround(text, begin, end, begin, begin).text});
        first = differences.upperBound(shownUpTo);
    }
    if (lines.isEmpty()) {
        const qsizetype end = fits(text) ? text.size() : placeAfter(text, 0, width + 1);
        lines.append({.text = shownPiece(text, 0, end) + (end < text.size() ? u"…"_s : QString())});
    }
    return lines;
}

} // namespace ringmaster
