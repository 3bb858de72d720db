// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/values/fold_text.h"

#include <QMouseEvent>
#include <QPainter>
#include <QTextBlock>

#include <vector>

namespace ringmaster {

namespace {

constexpr int marginWidth = 18;
constexpr double foldSignSize = 7;

} // namespace

QHash<int, int> foldsIn(const QString& indented)
{
    QHash<int, int> folds;
    std::vector<int> open;
    const QStringList lines = indented.split(QLatin1Char('\n'));
    for (int line = 0; line < lines.size(); ++line) {
        const QString text = lines.at(line).trimmed();
        const bool closes = text.startsWith(QLatin1Char('}')) || text.startsWith(QLatin1Char(']'));
        if (closes && !open.empty()) {
            folds.insert(open.back(), line);
            open.pop_back();
        }
        if (text.endsWith(QLatin1Char('{')) || text.endsWith(QLatin1Char('[')))
            open.push_back(line);
    }
    return folds;
}

class FoldText::Margin : public QWidget {
public:
    explicit Margin(FoldText* text)
        : QWidget(text)
        , m_text(text)
    {
        setCursor(Qt::PointingHandCursor);
    }

protected:
    void paintEvent(QPaintEvent* event) override { m_text->paintMargin(event); }
    void mousePressEvent(QMouseEvent* event) override
    {
        m_text->toggleFold(m_text->lineAt(event->position().toPoint().y()));
    }

private:
    FoldText* m_text;
};

FoldText::FoldText(const Theme& theme, QWidget* parent)
    : QPlainTextEdit(parent)
    , m_theme(theme)
    , m_margin(new Margin(this))
{
    setReadOnly(true);
    setTabChangesFocus(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    connect(this, &QPlainTextEdit::updateRequest, m_margin, [this] { m_margin->update(); });
}

void FoldText::setText(const QString& text, bool foldable)
{
    m_folds = foldable ? foldsIn(text) : QHash<int, int>();
    m_folded.clear();
    setPlainText(text);
    setViewportMargins(m_folds.isEmpty() ? 0 : marginWidth, 0, 0, 0);
    m_margin->setVisible(!m_folds.isEmpty());
}

void FoldText::toggleFold(int line)
{
    if (!m_folds.contains(line))
        return;
    if (!m_folded.remove(line))
        m_folded.insert(line);
    int hiddenUntil = isFolded(line) ? m_folds.value(line) : line + 1;
    for (int each = line + 1; each < m_folds.value(line); ++each) {
        const bool isVisible = each >= hiddenUntil;
        document()->findBlockByNumber(each).setVisible(isVisible);
        if (isVisible && isFolded(each)) // a folded block inside stays folded
            hiddenUntil = m_folds.value(each);
    }
    const QTextBlock first = document()->findBlockByNumber(line);
    document()->markContentsDirty(first.position(), document()->characterCount() - first.position());
    viewport()->update();
    m_margin->update();
}

void FoldText::keyPressEvent(QKeyEvent* event)
{
    const int line = textCursor().blockNumber();
    const bool folds = event->key() == Qt::Key_Left && !isFolded(line);
    const bool unfolds = event->key() == Qt::Key_Right && isFolded(line);
    if (m_folds.contains(line) && event->modifiers() == Qt::NoModifier && (folds || unfolds))
        return toggleFold(line);
    QPlainTextEdit::keyPressEvent(event);
}

void FoldText::resizeEvent(QResizeEvent* event)
{
    QPlainTextEdit::resizeEvent(event);
    const QRect inside = contentsRect();
    m_margin->setGeometry(inside.left(), inside.top(), marginWidth, inside.height());
}

int FoldText::lineAt(int y) const
{
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF box = blockBoundingGeometry(block).translated(contentOffset());
        if (block.isVisible() && y >= box.top() && y < box.bottom())
            return block.blockNumber();
        if (box.top() > y)
            break;
    }
    return -1;
}

void FoldText::paintMargin(QPaintEvent* event)
{
    QPainter painter(m_margin);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.palette().secondary);
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF box = blockBoundingGeometry(block).translated(contentOffset());
        if (box.top() > event->rect().bottom())
            break;
        if (!block.isVisible() || !m_folds.contains(block.blockNumber()))
            continue;
        const QPointF at(marginWidth - foldSignSize - 3,
                         box.top() + (QFontMetricsF(font()).height() - foldSignSize) / 2);
        if (isFolded(block.blockNumber()))
            painter.drawPolygon(
                QPolygonF{at, at + QPointF(foldSignSize, foldSignSize / 2), at + QPointF(0, foldSignSize)});
        else
            painter.drawPolygon(
                QPolygonF{at, at + QPointF(foldSignSize, 0), at + QPointF(foldSignSize / 2, foldSignSize)});
    }
}

} // namespace ringmaster
