// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/latency_matrix.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

constexpr int namesWidth = 44;
constexpr int headHeight = 18;
constexpr double largestCell = 44;
constexpr double cellHeight = 20;
constexpr double leastForText = 20; // pixels
constexpr int linkMarkSize = 8;

} // namespace

LatencyMatrix::LatencyMatrix(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    setAccessibleName(tr("Latency between nodes"));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void LatencyMatrix::showLinks(LinkFigures figures)
{
    const bool isOther = figures.nodes != m_figures.nodes;
    m_figures = std::move(figures);
    if (isOther) {
        m_chosen.reset();
        updateGeometry();
    }
    update();
    Q_EMIT wordsChanged();
}

QString LatencyMatrix::words() const
{
    return m_chosen ? m_figures.words(m_chosen->from, m_chosen->to) : m_figures.summary();
}

double LatencyMatrix::cellSize(int width) const
{
    const auto nodes = static_cast<double>(std::max<qsizetype>(m_figures.nodes.size(), 1));
    return std::min(largestCell, (width - namesWidth) / nodes);
}

int LatencyMatrix::heightForWidth(int width) const
{
    const double height = std::min(cellHeight, cellSize(width));
    return headHeight + static_cast<int>(std::ceil(height * static_cast<double>(m_figures.nodes.size())));
}

QSize LatencyMatrix::sizeHint() const
{
    constexpr int usualWidth = 300;
    return {usualWidth, heightForWidth(usualWidth)};
}

QRectF LatencyMatrix::boxOf(Cell cell) const
{
    const double wide = cellSize(width());
    const double high = std::min(cellHeight, wide);
    return {namesWidth + static_cast<double>(cell.to) * wide,
            headHeight + static_cast<double>(cell.from) * high, wide, high};
}

void LatencyMatrix::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(m_theme.font(FontRole::Secondary));
    paintNames(painter);
    const double slowest = m_figures.slowestMs();
    for (qsizetype from = 0; from < m_figures.nodes.size(); ++from) {
        for (qsizetype to = 0; to < m_figures.nodes.size(); ++to)
            paintCell(painter, {from, to}, slowest);
    }
}

// The columns have only the nodes' marks, because names may be long; the rows have both, in the same order.
void LatencyMatrix::paintNames(QPainter& painter) const
{
    const Palette& palette = m_theme.palette();
    for (qsizetype node = 0; node < m_figures.nodes.size(); ++node) {
        const QRectF row = boxOf({node, 0});
        const QRectF column = boxOf({0, node});
        const int hue = m_figures.hues.at(node);
        if (row.height() < linkMarkSize) { // marks would overlap
            painter.fillRect(QRectF(namesWidth - linkMarkSize, row.top(), 4, row.height()),
                             palette.node(hue));
            painter.fillRect(QRectF(column.left(), headHeight - linkMarkSize, column.width(), 4),
                             palette.node(hue));
            continue;
        }
        const QRectF mark(0, 0, linkMarkSize, linkMarkSize);
        drawNodeSign(painter, mark.translated(0, row.center().y() - linkMarkSize / 2.0), palette, hue,
                     NodeSign::Solid, palette.background);
        drawNodeSign(painter, mark.translated(column.center().x() - linkMarkSize / 2.0, 4), palette, hue,
                     NodeSign::Solid, palette.background);
        if (row.height() < painter.fontMetrics().height() - 2)
            continue;
        const QRectF name(linkMarkSize + 4, row.top(), namesWidth - linkMarkSize - 8, row.height());
        painter.setPen(palette.text);
        painter.drawText(name, Qt::AlignVCenter | Qt::AlignLeft,
                         painter.fontMetrics().elidedText(m_figures.nodes.at(node), Qt::ElideRight,
                                                          static_cast<int>(name.width())));
    }
}

void LatencyMatrix::paintCell(QPainter& painter, Cell cell, double slowestMs) const
{
    const Palette& palette = m_theme.palette();
    const double inset = cellSize(width()) < linkMarkSize ? 0.25 : 1;
    const QRectF box = boxOf(cell).adjusted(inset, inset, -inset, -inset);
    const LinkFigure* link = m_figures.link(cell.from, cell.to);
    const bool hasText = box.width() >= leastForText - 2;
    if (link != nullptr && link->isReachable && link->ms) {
        const double share = slowestMs > 0 ? *link->ms / slowestMs : 0;
        painter.fillRect(box, mixed(palette.faint, palette.panel, 0.1 + 0.35 * share));
        painter.setPen(palette.text);
        if (hasText)
            painter.drawText(box, Qt::AlignCenter, QString::number(*link->ms, 'f', *link->ms < 10 ? 1 : 0));
    } else if (link != nullptr && !link->isReachable) {
        painter.setPen(QPen(palette.bad, 1.5));
        painter.drawRect(box);
        painter.drawLine(box.topLeft(), box.bottomRight());
        painter.drawLine(box.bottomLeft(), box.topRight());
    }
    if (m_chosen == cell) {
        painter.setPen(QPen(palette.accent, 2));
        painter.drawRect(box);
    }
}

void LatencyMatrix::choose(std::optional<Cell> cell)
{
    if (cell == m_chosen)
        return;
    m_chosen = cell;
    setAccessibleDescription(words());
    update();
    Q_EMIT wordsChanged();
}

void LatencyMatrix::mouseMoveEvent(QMouseEvent* event)
{
    const QRectF first = boxOf({0, 0});
    const auto to =
        static_cast<qsizetype>(std::floor((event->position().x() - first.left()) / first.width()));
    const auto from =
        static_cast<qsizetype>(std::floor((event->position().y() - first.top()) / first.height()));
    const auto isNode = [this](qsizetype node) { return node >= 0 && node < m_figures.nodes.size(); };
    choose(isNode(from) && isNode(to) && from != to ? std::optional(Cell{from, to}) : std::nullopt);
}

void LatencyMatrix::leaveEvent(QEvent*)
{
    choose(std::nullopt);
}

void LatencyMatrix::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    choose(std::nullopt);
}

void LatencyMatrix::keyPressEvent(QKeyEvent* event)
{
    const qsizetype last = m_figures.nodes.size() - 1;
    Cell cell = m_chosen.value_or(Cell{0, 0});
    switch (event->key()) {
    case Qt::Key_Left:
        --cell.to;
        break;
    case Qt::Key_Right:
        ++cell.to;
        break;
    case Qt::Key_Up:
        --cell.from;
        break;
    case Qt::Key_Down:
        ++cell.from;
        break;
    default:
        return QWidget::keyPressEvent(event);
    }
    if (last >= 0)
        choose(Cell{std::clamp<qsizetype>(cell.from, 0, last), std::clamp<qsizetype>(cell.to, 0, last)});
}

} // namespace ringmaster
