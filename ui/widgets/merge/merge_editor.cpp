// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/merge_editor.h"

#include "nodecore/base/utf8.h"
#include "ui/theme/theme.h"

#include <QKeyEvent>
#include <QMimeData>
#include <QPainter>
#include <QScopedValueRollback>
#include <QTextBlock>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int mergeGutter = 49; // the text begins below that of the comparison

// A text document begins a new block at each of these.
bool endsBlock(char16_t c)
{
    return c == u'\n' || c == u'\r' || c == 0x2029 || c == 0xfdd0 || c == 0xfdd1;
}

} // namespace

MergeEditor::MergeEditor(const Theme& theme, QWidget* parent)
    : QPlainTextEdit(parent)
    , m_theme(theme)
{
    setObjectName(u"mergeLines"_s);
    setAccessibleName(tr("The merge"));
    setTabChangesFocus(true);
    setUndoRedoEnabled(false);
    setAcceptDrops(false); // Qt reports a move as one change of all lines in between
    setViewportMargins(mergeGutter, 0, 0, 0);
    connect(document(), &QTextDocument::contentsChange, this, &MergeEditor::followDocument);
    connect(this, &QPlainTextEdit::textChanged, this, &MergeEditor::reportEdit);
    connect(this, &QPlainTextEdit::updateRequest, this, [this] { update(0, 0, viewport()->x(), height()); });
}

void MergeEditor::appendLines(int part, const QString& content, QList<Line>& lines)
{
    const char16_t* const text = QStringView(content).utf16();
    for (qsizetype begin = 0, size = content.size(); begin < size;) {
        qsizetype end = begin;
        while (end < size && !endsBlock(text[end]) &&
               (end - begin < EditableText::longestLine || QChar::isLowSurrogate(text[end])))
            ++end;
        qsizetype next = end < size && endsBlock(text[end]) ? end + 1 : end;
        if (next < size && text[end] == u'\r' && text[next] == u'\n')
            ++next;
        lines.append({part, content.sliced(begin, end - begin), content.sliced(end, next - end)});
        begin = next;
    }
}

void MergeEditor::showChoices(const MergeDraft& draft)
{
    m_draft = draft;
    viewport()->update();
    if (m_isInStep)
        return;
    const bool hasLines = !draft.parts().isEmpty() && !draft.typed() && !draft.deletesKey();
    setReadOnly(!hasLines);
    setPlaceholderText(hasLines        ? QString()
                       : draft.typed() ? tr("Your text under Whole values replaces all siblings.")
                                       : tr("No value"));
    QList<Line> lines;
    m_partWithMark = -1;
    m_typedLine = -1;
    for (int part = draft.decidesDelete(0) ? 1 : 0; hasLines && part < draft.parts().size(); ++part) {
        const PartContent content =
            draft.isOpen(part) ? draft.parts().at(part).versions.last() : draft.contentOf(part);
        QByteArray bytes = content.value_or(QByteArray());
        if (lines.isEmpty() && m_partWithMark < 0 && bytes.startsWith(utf8ByteOrderMark)) {
            m_partWithMark = part;
            bytes.remove(0, utf8ByteOrderMark.size());
        }
        appendLines(part, textFromUtf8(draft.isOpen(part) ? draft.lineEnd() : bytes), lines);
    }
    if (lines.isEmpty())
        lines.append({int(draft.parts().size()) - 1, {}, QString::fromLatin1(draft.lineEnd())});
    replaceBlocks(lines);
}

// Replaces only what differs, and puts the cursor there.
void MergeEditor::replaceBlocks(const QList<Line>& lines)
{
    const QList<Line> old = std::exchange(m_lines, lines);
    const qsizetype most = std::min(old.size(), lines.size()) - 1;
    qsizetype head = 0;
    qsizetype tail = 0;
    while (head < most && old.at(head).text == lines.at(head).text)
        ++head;
    while (head + tail < most && old.at(old.size() - 1 - tail).text == lines.at(lines.size() - 1 - tail).text)
        ++tail;
    if (old.size() == lines.size() && head == most && old.last().text == lines.last().text)
        return;
    QStringList texts;
    for (qsizetype at = head; at < lines.size() - tail; ++at)
        texts.append(lines.at(at).text);
    const QScopedValueRollback inStep(m_isInStep, true);
    const QTextBlock last = document()->findBlockByNumber(int(old.size() - 1 - tail));
    QTextCursor cursor(document()->findBlockByNumber(int(head)));
    const int begin = cursor.position();
    cursor.setPosition(last.position() + last.length() - 1, QTextCursor::KeepAnchor);
    cursor.insertText(texts.join(u'\n'));
    cursor.setPosition(begin);
    setTextCursor(cursor);
}

void MergeEditor::moveTo(int part, int line)
{
    auto at = std::ranges::lower_bound(m_lines.cbegin(), m_lines.cend() - 1, part, {}, &Line::part);
    for (; line > 0 && at + 1 != m_lines.cend() && (at + 1)->part == part; ++at)
        line -= at->end.endsWith(u'\n') ? 1 : 0;
    setTextCursor(QTextCursor(document()->findBlockByNumber(int(at - m_lines.cbegin()))));
    centerCursor();
}

// The lines from `first` to before `oldEnd` have become the blocks up to before `newEnd`.
void MergeEditor::followDocument(int position, int /*removed*/, int added)
{
    if (m_isInStep || isReadOnly())
        return;
    const QTextDocument& blocks = *document();
    const auto textOf = [&blocks](int block) { return blocks.findBlockByNumber(block).text(); };
    const auto isOpen = [this](const Line& line) { return m_draft.isOpen(line.part); };
    const int first = blocks.findBlock(position).blockNumber();
    int newEnd = blocks.findBlock(std::min(position + added, blocks.characterCount() - 1)).blockNumber() + 1;
    int oldEnd = newEnd - blocks.blockCount() + int(m_lines.size());
    const Line begun = m_lines.at(first);
    for (; std::min(oldEnd, newEnd) > first && m_lines.at(oldEnd - 1).text == textOf(newEnd - 1); --oldEnd)
        --newEnd;
    if (oldEnd == first && newEnd == first)
        return;
    const QString newLineEnd = begun.end.endsWith(u'\n') ? begun.end : QString::fromLatin1(m_draft.lineEnd());
    QList<Line> fresh;
    for (int block = first; block < newEnd; ++block)
        fresh.append({begun.part, textOf(block),
                      block == newEnd - 1 && oldEnd > first ? m_lines.at(oldEnd - 1).end : newLineEnd});
    const QList<Line> old = m_lines.sliced(first, oldEnd - first);
    const bool isOneLine = old.size() == 1 && fresh.size() == 1;
    m_edit = Edit{.firstPart = begun.part,
                  .lastPart = old.isEmpty() ? begun.part : old.last().part,
                  .removesClash = (old.size() > 1 || fresh.isEmpty()) && std::ranges::any_of(old, isOpen),
                  .mixesParts = !old.isEmpty() && !fresh.isEmpty() && old.last().part != begun.part,
                  .isInSameLine = isOneLine && m_typedLine == first};
    m_typedLine = newEnd - 1;
    if (isOneLine)
        m_lines[first] = fresh.first();
    else
        m_lines = m_lines.first(first) + fresh + m_lines.sliced(oldEnd);
}

void MergeEditor::reportEdit()
{
    const std::optional<Edit> edit = std::exchange(m_edit, std::nullopt);
    if (!edit)
        return;
    MergeDraft next = m_draft;
    if (edit->removesClash) {
        showChoices(next);
        return Q_EMIT said(tr("This would remove an open clash. Take a side, or type on its line."));
    }
    const auto linesOf = [this](int part) {
        return std::ranges::equal_range(std::as_const(m_lines), part, {}, &Line::part);
    };
    for (int part = edit->firstPart; part <= edit->lastPart; ++part) {
        QString text = part == m_partWithMark ? QString(QChar(QChar::ByteOrderMark)) : QString();
        for (const Line& line : linesOf(part))
            text.append(line.text).append(line.end);
        next.choose(part, text.isEmpty() ? PartContent() : text.toUtf8());
        if (edit->mixesParts)
            next.blur(part);
    }
    // A slip, such as Return or a letter that is deleted again, decides no clash.
    const int first = edit->firstPart;
    const qsizetype lines = std::ssize(linesOf(first));
    if (next.parts().at(first).state == MergePart::State::Clash && !next.startingVersion() && lines > 0 &&
        std::ranges::all_of(linesOf(first), [](const Line& line) { return line.text.isEmpty(); }))
        next.reopen(first);
    m_isInStep = true;
    Q_EMIT typed(next, edit->isInSameLine);
    m_isInStep = false;
    if (next.isOpen(first) && lines > 1) {
        showChoices(next);
        moveTo(first, 0);
    }
}

// Qt's own copy would turn no-break spaces into blanks, and end a long line after each of its blocks.
QMimeData* MergeEditor::createMimeDataFromSelection() const
{
    const QStringList pieces = textCursor().selectedText().split(QChar(QChar::ParagraphSeparator));
    int block = document()->findBlock(textCursor().selectionStart()).blockNumber();
    QString text = pieces.first();
    for (const QString& piece : pieces.sliced(1))
        text += m_lines.at(block++).end.isEmpty() ? piece : QString(u'\n' + piece);
    auto* data = new QMimeData;
    data->setText(text);
    return data;
}

void MergeEditor::insertFromMimeData(const QMimeData* source)
{
    if (!isReadOnly() && source != nullptr)
        textCursor().insertText(source->text());
    ensureCursorVisible();
}

void MergeEditor::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::InsertLineSeparator)) // which would be U+2028
        event->setModifiers(Qt::NoModifier);
    QPlainTextEdit::keyPressEvent(event);
}

bool MergeEditor::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo))
            return false;
    }
    const bool isHandled = QPlainTextEdit::event(event);
    if (event->type() == QEvent::Paint && !isReadOnly())
        paintNumbers();
    return isHandled;
}

// Returns their numbers, and their boxes in the viewport.
QList<std::pair<int, QRect>> MergeEditor::visibleBlocks() const
{
    QList<std::pair<int, QRect>> boxes;
    for (QTextBlock block = firstVisibleBlock(); block.isValid() && !isReadOnly(); block = block.next()) {
        const QRect box = blockBoundingGeometry(block).translated(contentOffset()).toRect();
        if (box.top() > viewport()->height())
            break;
        boxes.append({block.blockNumber(), QRect(0, box.top(), viewport()->width(), box.height())});
    }
    return boxes;
}

void MergeEditor::paintEvent(QPaintEvent* event)
{
    const Palette& colours = m_theme.palette();
    QPainter painter(viewport());
    painter.setPen(colours.warningText);
    for (const auto& [block, box] : visibleBlocks()) {
        const int part = m_lines.at(block).part;
        const bool isOpen = m_draft.isOpen(part);
        if (m_draft.parts().at(part).state != MergePart::State::Same)
            painter.fillRect(box, mixed(isOpen ? colours.warning : colours.good, colours.panel, 0.14));
        if (isOpen)
            painter.drawText(box.adjusted(8, 0, 0, 0), Qt::AlignTop, tr("Take a side, or type here."));
    }
    painter.end();
    QPlainTextEdit::paintEvent(event);
}

void MergeEditor::paintNumbers()
{
    const auto endsLine = [](const Line& line) { return line.end.endsWith(u'\n'); };
    QPainter painter(this);
    painter.setPen(m_theme.palette().secondary);
    painter.setClipRect(0, viewport()->y(), viewport()->x(), viewport()->height());
    qsizetype number =
        1 + std::count_if(m_lines.cbegin(), m_lines.cbegin() + firstVisibleBlock().blockNumber(), endsLine);
    for (const auto& [block, box] : visibleBlocks()) {
        painter.drawText(QRect(0, viewport()->y() + box.top(), viewport()->x() - 12, box.height()),
                         Qt::AlignRight | Qt::AlignTop,
                         block == 0 || endsLine(m_lines.at(block - 1)) ? QString::number(number) : u"↪"_s);
        number += endsLine(m_lines.at(block)) ? 1 : 0;
    }
}

} // namespace ringmaster
