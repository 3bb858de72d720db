// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/charts/chart_canvas.h"

#include "ui/pages/dashboard/figures/figure_points.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/theme.h"

#include <QCategoryAxis>
#include <QChart>
#include <QGraphicsLayout>
#include <QLineSeries>
#include <QMouseEvent>
#include <QPainter>
#include <QSet>
#include <QValueAxis>

#include <algorithm>
#include <cmath>
#include <limits>

namespace ringmaster {

namespace {

inline constexpr int chartMarkHeight = 24; // above the plot

constexpr double markSignSize = 9;
constexpr double markGap = 4;
constexpr double markLineHeight = 16;

double xOfMark(const ChartMark& mark, const QRectF& plot, TimeSpan span)
{
    const auto length = static_cast<double>(std::max<qint64>(span.length(), 1));
    return plot.left() + (static_cast<double>(mark.atMs - span.fromMs) / length * plot.width());
}

// Returns the wider of the free stretches at both sides of the sign.
QRectF roomBeside(const QRectF& sign, const QList<QRectF>& taken, double width)
{
    double left = 0;
    double right = width;
    for (const QRectF& other : taken) {
        if (other.right() <= sign.left())
            left = std::max(left, other.right() + (2 * markGap));
        else if (other.left() >= sign.right())
            right = std::min(right, other.left() - (2 * markGap));
    }
    if (sign.left() - left > right - sign.right())
        return {left, 0, sign.left() - markGap - left, markLineHeight};
    return {sign.right() + markGap, 0, right - sign.right() - markGap, markLineHeight};
}

// Draws where findings began: a dashed line through the chart, and above it a sign and the finding's title.
// marks: the gravest first. A later one has no sign or no title where the earlier ones leave no room.
void paintChartMarks(QPainter& painter, const QList<ChartMark>& marks, const QRectF& plot, TimeSpan span,
                     const Theme& theme)
{
    const Palette& palette = theme.palette();
    QList<QRectF> taken;
    QSet<int> lines; // by their x
    painter.setFont(theme.font(FontRole::Secondary));
    for (const ChartMark& mark : marks) {
        const int x = static_cast<int>(xOfMark(mark, plot, span));
        painter.setPen(QPen(palette.faint, 1, Qt::DashLine));
        if (!lines.contains(x))
            painter.drawLine(QPointF(x + 0.5, markLineHeight), QPointF(x + 0.5, plot.bottom()));
        lines.insert(x);
        QRectF sign(0, 0, markSignSize, markSignSize);
        sign.moveCenter({x + 0.5, markLineHeight / 2});
        if (std::ranges::any_of(taken, [&](const QRectF& other) { return other.intersects(sign); }))
            continue;
        drawHealth(painter, sign, mark.sign, palette);
        const QRectF room = roomBeside(sign, taken, plot.right());
        const QString title =
            painter.fontMetrics().elidedText(mark.title, Qt::ElideRight, static_cast<int>(room.width()));
        QRectF words;
        painter.setPen(palette.secondary);
        if (taken.isEmpty() || title == mark.title)
            painter.drawText(room, room.left() < sign.left() ? Qt::AlignRight : Qt::AlignLeft, title, &words);
        taken.append(sign | words);
    }
}

// Returns the titles of the marks near x, one in each line.
QString markTitlesAt(double x, const QList<ChartMark>& marks, const QRectF& plot, TimeSpan span)
{
    QStringList titles;
    for (const ChartMark& mark : marks) {
        if (std::abs(xOfMark(mark, plot, span) - x) <= markSignSize)
            titles.append(mark.title);
    }
    titles.removeDuplicates();
    return titles.join(u'\n');
}

constexpr int marginBelow = 9; // more than half a label
constexpr double absenceBandHeight = 4;
constexpr double curveWidth = 1.4;
constexpr int leastDragPixels = 6;
constexpr qsizetype mostPieces = 60;

} // namespace

ChartCanvas::ChartCanvas(ChartSpec spec, const Theme& theme, QWidget* parent)
    : QChartView(parent)
    , m_spec(std::move(spec))
    , m_theme(theme)
    , m_time(new QValueAxis(this))
    , m_values(new QCategoryAxis(this))
{
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    setFocusPolicy(Qt::NoFocus);
    setMouseTracking(true);
    setBackgroundBrush(Qt::NoBrush);
    viewport()->setAutoFillBackground(false);
    chart()->setBackgroundVisible(false);
    chart()->legend()->hide();
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->setMargins({});
    m_time->setVisible(false);
    m_values->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
    m_values->setLineVisible(false);
    m_values->setTruncateLabels(false);
    chart()->addAxis(m_time, Qt::AlignBottom);
    chart()->addAxis(m_values, Qt::AlignLeft);
    connect(&m_theme, &Theme::changed, this, &ChartCanvas::showColours);
    showColours();
}

void ChartCanvas::showColours()
{
    const Palette& palette = m_theme.palette();
    m_values->setLabelsFont(m_theme.font(FontRole::Secondary));
    m_values->setLabelsBrush(palette.secondary);
    m_values->setGridLinePen(QPen(palette.hairline, 1));
    for (qsizetype curve = 0; curve < m_lines.size(); ++curve) {
        for (QLineSeries* piece : m_pieces.at(curve))
            piece->setPen(penOf(m_lines.at(curve)));
    }
}

QPen ChartCanvas::penOf(const Line& line) const
{
    const Palette& palette = m_theme.palette();
    const bool isDashed = line.curve.isDashed;
    const QColor colour = m_spec.isBad && m_hasValues ? palette.bad
                          : line.hue                  ? palette.node(*line.hue)
                          : isDashed                  ? palette.secondary
                                                      : palette.text;
    return {colour, curveWidth, isDashed ? Qt::DashLine : Qt::SolidLine, Qt::FlatCap};
}

QList<ChartCanvas::Line> ChartCanvas::linesOf(const ChartContent& content) const
{
    QList<Line> lines;
    if (m_spec.ofEachNode != nullptr && !content.nodes.isEmpty()) {
        for (const NodeCurve& node : content.nodes)
            lines.append({{m_spec.ofEachNode}, node.points, node.hue});
        return lines;
    }
    for (const ChartCurve& curve : m_spec.curves)
        lines.append({curve, content.points, content.isOneNode ? std::optional(content.hue) : std::nullopt});
    return lines;
}

void ChartCanvas::showContent(const ChartContent& content)
{
    m_span = content.span;
    m_absences = content.absences;
    m_isOneNode = content.isOneNode;
    m_marks = content.marks;
    m_lines = linesOf(content);
    while (m_pieces.size() > m_lines.size()) {
        for (QLineSeries* piece : m_pieces.takeLast()) {
            chart()->removeSeries(piece);
            delete piece;
        }
    }
    m_pieces.resize(m_lines.size());
    m_time->setRange(static_cast<double>(m_span.fromMs), static_cast<double>(m_span.toMs));
    showScale();
    for (qsizetype curve = 0; curve < m_lines.size(); ++curve)
        showCurve(curve);
    viewport()->update();
}

void ChartCanvas::showScale()
{
    double least = std::numeric_limits<double>::infinity();
    double most = 0;
    for (const Line& line : std::as_const(m_lines)) {
        for (const FigurePoint& point : line.points) {
            const double value = point.*line.curve.value;
            if (std::isnan(value))
                continue;
            least = std::min(least, value);
            most = std::max(most, value);
        }
    }
    m_hasValues = most > 0;
    const ValueScale scale = m_spec.isLogarithmic ? logarithmicScale(std::min(least, std::max(most, 1.0)),
                                                                     std::max(most, 1.0), m_spec.axisWords)
                                                  : linearScale(most, m_spec.axisWords);
    if (!m_scale.marks.isEmpty() && scale.low == m_scale.low && scale.high == m_scale.high)
        return;
    m_scale = scale;
    for (const QString& label : m_values->categoriesLabels())
        m_values->remove(label);
    // A category ends at its mark, and must begin before it.
    m_values->setStartValue(scale.low - 1);
    for (const AxisMark& mark : scale.marks)
        m_values->append(mark.words, mark.at);
    m_values->setRange(scale.low, scale.high);
}

QLineSeries* ChartCanvas::piece(qsizetype curve, qsizetype number)
{
    QList<QLineSeries*>& pieces = m_pieces[curve];
    while (pieces.size() <= number) {
        auto* line = new QLineSeries(chart());
        chart()->addSeries(line);
        line->attachAxis(m_time);
        line->attachAxis(m_values);
        pieces.append(line);
    }
    pieces.at(number)->setPen(penOf(m_lines.at(curve)));
    return pieces.at(number);
}

// Each piece begins at the left end of its first point's time, so that also a single point is visible.
// Moments without a request have no latency; the line crosses short ones, because each piece is a series of
// its own.
void ChartCanvas::showCurve(qsizetype curve)
{
    const auto valueOf = m_lines.at(curve).curve.value;
    const qint64 longestBridgeMs = m_span.length() / 40;
    QList<QList<QPointF>> pieces;
    qint64 lastMs = 0;
    for (const FigurePoint& point : m_lines.at(curve).points) {
        const double value = point.*valueOf;
        if (std::isnan(value))
            continue;
        const double y = m_scale.position(value);
        const bool isGap = point.followsGap || point.span.fromMs - lastMs > longestBridgeMs;
        if (pieces.isEmpty() || (isGap && pieces.size() < mostPieces))
            pieces.append(QList<QPointF>{{static_cast<double>(point.span.fromMs), y}});
        lastMs = point.span.toMs;
        pieces.last().append({static_cast<double>(lastMs), y});
    }
    for (qsizetype number = 0; number < pieces.size(); ++number)
        piece(curve, number)->replace(pieces.at(number));
    for (qsizetype number = pieces.size(); number < m_pieces.at(curve).size(); ++number)
        m_pieces.at(curve).at(number)->clear();
}

void ChartCanvas::setMarker(std::optional<qint64> ms)
{
    if (ms == m_marker)
        return;
    m_marker = ms;
    viewport()->update();
}

void ChartCanvas::resizeEvent(QResizeEvent* event)
{
    // Before the chart gets its new size: afterwards, Qt Charts 6.4 would keep the old grid lines.
    chart()->setPlotArea(
        QRectF(QPointF(axisLeft, chartMarkHeight), QPointF(width() - axisRight, height() - marginBelow)));
    QChartView::resizeEvent(event);
}

double ChartCanvas::xOf(qint64 ms) const
{
    const QRectF plot = chart()->plotArea();
    const auto length = static_cast<double>(std::max<qint64>(m_span.length(), 1));
    return plot.left() + static_cast<double>(ms - m_span.fromMs) / length * plot.width();
}

qint64 ChartCanvas::timeAt(double x) const
{
    const QRectF plot = chart()->plotArea();
    const double share = std::clamp((x - plot.left()) / std::max(plot.width(), 1.0), 0.0, 1.0);
    return m_span.fromMs + std::llround(share * static_cast<double>(m_span.length()));
}

void ChartCanvas::drawBackground(QPainter* painter, const QRectF&)
{
    const QRectF plot = chart()->plotArea();
    for (const Absence& absence : m_absences) {
        const double left = std::max(plot.left(), xOf(absence.span.fromMs));
        const double right = std::min(plot.right(), xOf(absence.span.toMs));
        if (m_isOneNode)
            painter->fillRect(QRectF(left, plot.top(), right - left, plot.height()),
                              m_theme.palette().hairline);
        else
            painter->fillRect(QRectF(left, plot.bottom() + 3, right - left, absenceBandHeight),
                              m_theme.palette().faint);
    }
    paintChartMarks(*painter, m_marks, plot, m_span, m_theme);
}

void ChartCanvas::drawForeground(QPainter* painter, const QRectF&)
{
    const QRectF plot = chart()->plotArea();
    if (!m_marker || *m_marker < m_span.fromMs || *m_marker > m_span.toMs)
        return;
    const double x = xOf(*m_marker);
    if (m_dragFrom) {
        QColor chosen = m_theme.palette().accent;
        chosen.setAlphaF(0.15F);
        painter->fillRect(
            QRectF(QPointF(xOf(*m_dragFrom), plot.top()), QPointF(x, plot.bottom())).normalized(), chosen);
    }
    painter->setPen(QPen(m_theme.palette().accent, 1));
    painter->drawLine(QPointF(x, 0), QPointF(x, height()));
}

void ChartCanvas::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton)
        m_dragFrom = timeAt(event->position().x());
}

void ChartCanvas::mouseMoveEvent(QMouseEvent* event)
{
    setToolTip(plainToolTip(markTitlesAt(event->position().x(), m_marks, chart()->plotArea(), m_span)));
    Q_EMIT pointed(timeAt(event->position().x()));
}

void ChartCanvas::mouseReleaseEvent(QMouseEvent* event)
{
    const std::optional<qint64> from = std::exchange(m_dragFrom, std::nullopt);
    if (!from || event->button() != Qt::LeftButton)
        return;
    const qint64 to = timeAt(event->position().x());
    if (std::abs(xOf(*from) - xOf(to)) >= leastDragPixels)
        Q_EMIT chosen({std::min(*from, to), std::max(*from, to)});
}

void ChartCanvas::leaveEvent(QEvent* event)
{
    QChartView::leaveEvent(event);
    if (!m_dragFrom)
        Q_EMIT left();
}

// The wheel scrolls the page.
void ChartCanvas::wheelEvent(QWheelEvent* event)
{
    event->ignore();
}

} // namespace ringmaster
