// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/compared_rows.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int contextLines = 3;
constexpr int leastFoldedRows = 4;
constexpr int comparedTabWidth = 4;

// Characters of three bytes and more are mostly wide. comparedText() makes six of a control character.
int shownWidthAt(const char* text)
{
    const auto byte = static_cast<uchar>(*text);
    if (byte < 0x20)
        return byte == '\t' ? comparedTabWidth : 6;
    if (byte >= 0xE0)
        return qstrncmp(text, utf8ByteOrderMark.data(), 3) == 0 ? 6 : 2;
    return byte >= 0x80 && byte < 0xC0 ? 0 : 1;
}

// A piece ends after a blank, if its second half has one.
qsizetype endOfPiece(const QByteArray& line, qsizetype begin, int room)
{
    const char* const first = line.constData();
    const char* afterBlank = nullptr;
    for (int width = 0; const char& byte : QByteArrayView(line).sliced(begin)) {
        width += shownWidthAt(&byte);
        if (width > room)
            return (afterBlank != nullptr ? afterBlank : &byte) - first;
        if (byte == ' ' && 2 * width > room)
            afterBlank = &byte + 1;
    }
    return line.size();
}

// Marks what lies between the common beginning and the common end, and drops a CR that all lines have.
void markDifferences(QList<ComparedCell>& cells)
{
    const bool allHaveReturn = std::ranges::all_of(
        cells, [](const ComparedCell& cell) { return !cell.hasLine || cell.text.endsWith('\r'); });
    QByteArrayList lines;
    for (ComparedCell& cell : cells) {
        cell.text.chop(allHaveReturn ? 1 : 0);
        if (cell.hasLine)
            lines.append(cell.text);
    }
    const QByteArray first = lines.value(0);
    qsizetype head = lines.size() > 1 ? first.size() : 0;
    qsizetype tail = head;
    for (const QByteArray& line : std::as_const(lines))
        head = std::mismatch(first.begin(), first.begin() + head, line.begin(), line.end()).first -
               first.begin();
    while (continuesCharacter(first, head))
        --head;
    for (const QByteArray& line : std::as_const(lines))
        tail = std::mismatch(first.rbegin(), first.rbegin() + tail, line.rbegin(), line.rend() - head).first -
               first.rbegin();
    while (continuesCharacter(first, first.size() - tail))
        --tail;
    for (ComparedCell& cell : cells) {
        cell.markBegin = std::min(head, cell.text.size());
        cell.markEnd = std::max(cell.markBegin, cell.text.size() - tail);
    }
}

// One line of each version, as rows. Far from the differences, a long line folds.
QList<ComparedRow> wrappedRows(ComparedRow line, RowRoom room, bool mayFold)
{
    markDifferences(line.cells);
    QList<ComparedRow> rows;
    qsizetype firstMarked = -1;
    qsizetype lastMarked = -1;
    for (qsizetype column = 0; const ComparedCell& whole : std::as_const(line.cells)) {
        // A mark on most of a line says nothing.
        const bool showsMark = 3 * (whole.markEnd - whole.markBegin) <= 2 * whole.text.size();
        for (qsizetype row = 0, begin = 0; row == 0 || begin < whole.text.size(); ++row) {
            const qsizetype end =
                endOfPiece(whole.text, begin, room.characters - (row == 0 ? room.forButton : 0));
            if (row == rows.size())
                rows.append({.kind = row == 0 ? line.kind : ComparedRow::Kind::Piece,
                             .place = line.place,
                             .cells = QList<ComparedCell>(line.cells.size())});
            const auto within = [&](qsizetype at) {
                return showsMark ? std::clamp(at, begin, end) - begin : 0;
            };
            rows[row].cells[column] = {.text = whole.text.mid(begin, end - begin),
                                       .number = row == 0 ? whole.number : 0,
                                       .hasLine = whole.hasLine,
                                       .markBegin = within(whole.markBegin),
                                       .markEnd = within(whole.markEnd)};
            if (std::max(begin, whole.markBegin) < std::min(end, whole.markEnd)) {
                firstMarked = firstMarked < 0 ? row : std::min(firstMarked, row);
                lastMarked = std::max(lastMarked, row);
            }
            begin = end;
        }
        ++column;
    }
    const auto fold = [&](qsizetype begin, qsizetype end) {
        if (!mayFold || end - begin < leastFoldedRows)
            return;
        rows.remove(begin + 1, end - begin - 1);
        rows[begin] = {.kind = ComparedRow::Kind::FoldedPieces, .place = line.place};
    };
    fold(lastMarked + contextLines, rows.size());
    fold(1, firstMarked - 1);
    return rows;
}

} // namespace

QList<ComparedRow> comparedRows(const QList<MergePart>& parts, RowRoom room,
                                const QSet<ComparedRow::Place>& opened)
{
    QList<ComparedRow> rows;
    QList<int> numbers(parts.value(0).versions.size(), 1);
    for (int index = 0; index < parts.size(); ++index) {
        const MergePart& part = parts.at(index);
        const bool isSame = part.state == MergePart::State::Same;
        const bool isLast = index == parts.size() - 1;
        QList<QByteArrayList> lines;
        int count = 0;
        for (const PartContent& content : part.versions) {
            lines.append(content.value_or(QByteArray()).split('\n'));
            lines.last().removeLast();
            count = std::max(count, static_cast<int>(lines.last().size()));
        }
        const auto endsText = [](const QByteArrayList& own) {
            return own.isEmpty() || own.last().isEmpty() || own.last() == "\r";
        };
        if (isLast && count > (isSame ? 0 : 1) && std::ranges::all_of(lines, endsText))
            --count; // no line follows the last line end
        const int head = index > 0 || isLast ? contextLines : 0;
        const int folded = count - head - (isLast ? 0 : contextLines);
        for (int line = 0; line < count; ++line) {
            if (isSame && line == head && folded >= leastFoldedRows && !opened.contains({index, line})) {
                rows.append(
                    {.kind = ComparedRow::Kind::FoldedLines, .place = {index, line}, .foldedLines = folded});
                line += folded - 1;
                continue;
            }
            ComparedRow row{.place = {index, line}};
            for (qsizetype column = 0; column < lines.size(); ++column) {
                const bool hasLine = line < lines.at(column).size();
                row.cells.append({.text = lines.at(column).value(line),
                                  .number = hasLine && part.line > 0 ? numbers.at(column) + line : 0,
                                  .hasLine = hasLine});
            }
            rows += wrappedRows(row, {room.characters, !isSame && line == 0 ? room.forButton : 0},
                                !opened.contains(row.place));
        }
        for (qsizetype column = 0; column < lines.size() && part.line > 0; ++column)
            numbers[column] += static_cast<int>(lines.at(column).size());
    }
    return rows;
}

QString comparedText(const QByteArray& bytes)
{
    return visibleText(textFromUtf8(bytes).replace(u'\t', QString(comparedTabWidth, u' ')));
}

} // namespace ringmaster
