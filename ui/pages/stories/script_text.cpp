// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/script_text.h"

#include "nodecore/lab/scenario/parser.h"
#include "ui/theme/theme.h"

#include <QHash>
#include <QKeyEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QSyntaxHighlighter>
#include <QTextBlock>

#include <algorithm>

namespace ringmaster {

namespace {

// Colours the keywords, values, sentences and comments of a .ring script.
//
// It has no list of keywords. A word is a keyword if the parser expects exactly this word at its place, so a
// client that is called "heal" stays plain.
class ScriptHighlighter : public QSyntaxHighlighter {
public:
    // theme: must outlive the highlighter. The document becomes the parent.
    ScriptHighlighter(const Theme& theme, QTextDocument* document);

private:
    void highlightBlock(const QString& line) override;
    bool isExpected(const QString& word, const QString& before);

    const Theme& m_theme;
    QHash<QString, QString> m_expectations; // the parser's message, by the beginning of a line
};

// For the lines that stand above the statements: headings, declarations and sentences.
bool mayBeginScript(const QString& line)
{
    return scenario::parseScript(line.toUtf8() + "\nheal", {}).has_value();
}

ScriptHighlighter::ScriptHighlighter(const Theme& theme, QTextDocument* document)
    : QSyntaxHighlighter(document)
    , m_theme(theme)
{
    connect(&theme, &Theme::changed, this, &QSyntaxHighlighter::rehighlight);
}

// No statement has the token §, so the parser's error lists what may follow `before`.
bool ScriptHighlighter::isExpected(const QString& word, const QString& before)
{
    constexpr qsizetype mostRemembered = 10'000;
    if (m_expectations.size() > mostRemembered)
        m_expectations.clear();
    if (!m_expectations.contains(before)) {
        const Result<scenario::Script> probe =
            scenario::parseScript((before + QStringLiteral(" §")).toUtf8(), {});
        m_expectations.insert(before, probe ? QString() : probe.error().message);
    }
    return m_expectations.value(before).contains(u'\'' + word + u'\'');
}

void ScriptHighlighter::highlightBlock(const QString& line)
{
    static const QRegularExpression tokens(QStringLiteral(R"("[^"]*"?|'[^']*'?|#.*|[^\s"#]+)"));
    const Palette& colours = m_theme.palette();
    QTextCharFormat prose;
    prose.setFontWeight(QFont::Bold);
    for (const QRegularExpressionMatch& token : tokens.globalMatch(line.left(scenario::maxLineLength))) {
        const QString word = token.captured();
        const QString before = line.left(token.capturedStart()).trimmed();
        const int start = static_cast<int>(token.capturedStart());
        const int length = static_cast<int>(word.size());
        if (word.startsWith(u'#')) {
            setFormat(start, length, colours.secondary);
        } else if (word.startsWith(u'"') || word.startsWith(u'\'')) {
            setFormat(start, length, colours.goodText);
        } else if (before.isEmpty() && mayBeginScript(word + QStringLiteral(" § §"))) { // any text may follow
            setFormat(start, static_cast<int>(line.size()), prose);
            return setFormat(start, word.front().isLetter() ? length : 1, colours.accentText);
        } else if ((word.front().isLetter() && isExpected(word, before)) ||
                   (before.isEmpty() && mayBeginScript(word + QStringLiteral(" name")))) {
            setFormat(start, length, colours.accentText);
        } else if (!word.front().isLetter() || word.contains(u'=')) {
            setFormat(start, length, colours.warningText);
        }
    }
}

constexpr int lineNumbersWidth = 40; // for four digits, or a cross and three

} // namespace

ScriptText::ScriptText(const Theme& theme, QWidget* parent)
    : QPlainTextEdit(parent)
    , m_theme(theme)
    , m_numbers(new QWidget(this))
{
    setTabChangesFocus(true);
    setViewportMargins(lineNumbersWidth, 0, 0, 0);
    new ScriptHighlighter(theme, document());
    m_numbers->installEventFilter(this);
    connect(this, &QPlainTextEdit::updateRequest, m_numbers, qOverload<>(&QWidget::update));
    connect(&theme, &Theme::changed, this, &ScriptText::showMark);
}

void ScriptText::mark(int line, int column)
{
    m_mark = {};
    m_isUnderlined = column > 0;
    if (line > 0) {
        const QTextBlock block = document()->findBlockByNumber(std::min(line, blockCount()) - 1);
        m_mark = QTextCursor(block);
        m_mark.setPosition(block.position() + std::clamp(column - 1, 0, block.length() - 1));
    }
    showMark();
}

void ScriptText::goToMark()
{
    if (!m_mark.isNull())
        setTextCursor(m_mark);
}

void ScriptText::showMark()
{
    QList<QTextEdit::ExtraSelection> marks;
    const Palette& colours = m_theme.palette();
    if (!m_mark.isNull()) {
        QTextEdit::ExtraSelection line{m_mark, {}};
        line.format.setBackground(mixed(colours.bad, colours.panel, 0.14));
        line.format.setProperty(QTextFormat::FullWidthSelection, true);
        marks.append(line);
    }
    if (!m_mark.isNull() && m_isUnderlined) {
        QTextEdit::ExtraSelection rest{m_mark, {}};
        rest.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        rest.format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        rest.format.setUnderlineColor(colours.bad);
        marks.append(rest);
    }
    setExtraSelections(marks);
    m_numbers->update();
}

bool ScriptText::eventFilter(QObject* watched, QEvent* event)
{
    if (watched != m_numbers || event->type() != QEvent::Paint)
        return QPlainTextEdit::eventFilter(watched, event);
    paintNumbers();
    return true;
}

bool ScriptText::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Move) {
        const QRect text = viewport()->geometry();
        m_numbers->setGeometry(text.left() - lineNumbersWidth, text.top(), lineNumbersWidth, text.height());
    }
    return QPlainTextEdit::viewportEvent(event);
}

// Return keeps the indentation. With Shift, Qt would insert a separator that does not end a script's line.
void ScriptText::keyPressEvent(QKeyEvent* event)
{
    if (isReadOnly() || (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter))
        return QPlainTextEdit::keyPressEvent(event);
    const QString before = textCursor().block().text().left(textCursor().positionInBlock());
    const auto content = std::ranges::find_if(before, [](QChar each) { return !each.isSpace(); });
    insertPlainText(u'\n' + (content == before.end() ? QString() : before.left(content - before.begin())));
    ensureCursorVisible();
}

void ScriptText::paintNumbers()
{
    QPainter painter(m_numbers);
    painter.setFont(m_theme.font(FontRole::Mono));
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const double top = blockBoundingGeometry(block).translated(contentOffset()).top();
        if (top > m_numbers->height())
            break;
        const int line = block.blockNumber() + 1;
        const bool isMarked = line == markedLine();
        const QRectF box(0, top, lineNumbersWidth - 6, fontMetrics().height());
        painter.setPen(isMarked ? m_theme.palette().badText : m_theme.palette().secondary);
        painter.drawText(box, Qt::AlignRight, QString::number(line));
        if (isMarked)
            painter.drawText(box, Qt::AlignLeft, QStringLiteral("✕"));
    }
}

} // namespace ringmaster
