// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/timeline/timeline_view.h"

#include "ui/session/words.h"
#include "ui/theme/glyphs.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringmaster {

namespace {

constexpr double namesWidth = 104;
constexpr double top = 26;
constexpr double laneHeight = 50;
constexpr double laneBarHeight = 9;
constexpr double rightMargin = 12;
constexpr double laneSignSize = 12;

} // namespace

TimelineView::TimelineView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("The request's timeline"));
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
}

void TimelineView::setTimeline(const std::optional<Timeline>& timeline, const ClusterFacts& facts)
{
    const auto words = [&facts](const QString& dot) { return dotWords(facts, dot); };
    const TimelinePicture picture = timeline ? timelinePicture(*timeline, words) : TimelinePicture();
    if (picture == m_picture)
        return;
    m_picture = picture;
    m_hues.clear();
    for (const TimelineLane& lane : std::as_const(m_picture.lanes))
        m_hues.append(facts.hues.hueOf(lane.node));
    updateGeometry();
    setMoment(m_picture.answeredAt.value_or(m_picture.end));
    update();
}

void TimelineView::setMoment(double ms)
{
    m_moment = qBound(0.0, ms, m_picture.end);
    setAccessibleDescription(stateAt(m_moment));
    update();
    Q_EMIT momentChanged();
}

QString TimelineView::stateAt(double ms) const
{
    QStringList have;
    QStringList asked;
    QStringList missing;
    QStringList hints;
    for (const TimelineBar& bar : m_picture.bars) {
        const QString& node = m_picture.lanes.at(bar.lane).node;
        if (bar.from > ms)
            continue;
        if (bar.kind != TimelineBar::Kind::Hint) {
            for (QStringList* earlierRound : {&have, &asked, &missing})
                earlierRound->removeAll(node);
        }
        if (bar.kind == TimelineBar::Kind::Hint)
            hints.append(bar.to <= ms && bar.to < m_picture.end ? tr("%1 has returned its hint").arg(node)
                                                                : tr("%1 keeps a %2").arg(node, bar.words));
        else if (bar.to > ms || bar.kind == TimelineBar::Kind::Waiting)
            asked.append(node);
        else if (bar.kind == TimelineBar::Kind::Missing)
            missing.append(node);
        else
            have.append(node);
    }
    const QString word = tr("and");
    QStringList parts;
    if (!have.isEmpty())
        parts.append(tr("%1 answered").arg(listed(have, word)));
    if (!missing.isEmpty())
        parts.append(tr("%1 did not answer").arg(listed(missing, word)));
    if (!asked.isEmpty())
        parts.append(tr("waiting for %1").arg(listed(asked, word)));
    parts += hints;
    return parts.isEmpty() ? tr("Nothing has happened yet.")
                           : parts.join(QStringLiteral(", ")) + QLatin1Char('.');
}

QSize TimelineView::sizeHint() const
{
    const auto lanes = qMax<qsizetype>(2, m_picture.lanes.size());
    return {640, static_cast<int>(top + laneHeight * static_cast<double>(lanes)) + 26};
}

TimeAxis TimelineView::axis() const
{
    return {m_picture, qMax(80.0, width() - namesWidth - rightMargin)};
}

double TimelineView::laneY(int lane)
{
    return top + laneHeight * (lane + 0.4);
}

void TimelineView::paintEvent(QPaintEvent*)
{
    if (m_picture.lanes.isEmpty())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const TimeAxis axis = this->axis();
    painter.save();
    paintLanes(painter, axis);
    painter.translate(namesWidth, 0);
    paintMessages(painter, axis);
    for (const TimelineBar& bar : std::as_const(m_picture.bars))
        paintBar(painter, axis, bar);
    paintAnswer(painter, axis);
    paintMarker(painter, axis);
    painter.restore();
}

void TimelineView::paintLanes(QPainter& painter, const TimeAxis& axis) const
{
    const Palette& palette = m_theme.palette();
    for (int lane = 0; lane < m_picture.lanes.size(); ++lane) {
        const TimelineLane& each = m_picture.lanes.at(lane);
        const double y = laneY(lane);
        drawNodeSign(painter, QRectF(0, y - laneSignSize / 2, laneSignSize, laneSignSize), palette,
                     m_hues.at(lane), NodeSign::Solid, palette.background);
        painter.setFont(m_theme.font(FontRole::Strong));
        painter.setPen(palette.text);
        painter.drawText(QRectF(laneSignSize + 6, y - 10, namesWidth - laneSignSize - 10, 20),
                         Qt::AlignVCenter, each.node);
        painter.setFont(m_theme.font(FontRole::Secondary));
        painter.setPen(palette.secondary);
        const QString about =
            painter.fontMetrics().elidedText(each.about, Qt::ElideRight, int(namesWidth - 8));
        painter.drawText(QRectF(0, y + 8, namesWidth - 6, 16), Qt::AlignVCenter, about);
        painter.setPen(QPen(palette.hairline, 1.5));
        for (const TimeAxis::Part& part : axis.parts())
            painter.drawLine(QPointF(namesWidth + part.left, y), QPointF(namesWidth + part.right, y));
    }
    const double bottom = top + laneHeight * static_cast<double>(m_picture.lanes.size());
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(palette.secondary);
    for (const TimeAxis::Tick& tick : axis.ticks())
        painter.drawText(QRectF(namesWidth + tick.at - 40, bottom + 4, 80, 16), Qt::AlignCenter, tick.words);
}

void TimelineView::paintMessages(QPainter& painter, const TimeAxis& axis) const
{
    painter.setPen(QPen(m_theme.palette().faint, 1.2));
    for (const TimelineMessage& message : std::as_const(m_picture.messages)) {
        const double x = axis.at(message.at);
        const double from = laneY(message.from);
        const double to = laneY(message.to);
        const double head = to > from ? -5 : 5;
        painter.drawLine(QPointF(x, from), QPointF(x, to));
        painter.drawLine(QPointF(x, to), QPointF(x - 3, to + head));
        painter.drawLine(QPointF(x, to), QPointF(x + 3, to + head));
    }
}

void TimelineView::paintBar(QPainter& painter, const TimeAxis& axis, const TimelineBar& bar) const
{
    const Palette& palette = m_theme.palette();
    const QColor hue = palette.node(m_hues.at(bar.lane));
    const double left = axis.at(bar.from);
    const QRectF box(left, laneY(bar.lane) - laneBarHeight / 2, qMax(3.0, axis.at(bar.to) - left),
                     laneBarHeight);
    painter.setPen(Qt::NoPen);
    QColor words = palette.secondary;
    switch (bar.kind) {
    case TimelineBar::Kind::Stored:
    case TimelineBar::Kind::Answered:
        painter.setBrush(hue);
        break;
    case TimelineBar::Kind::Hint:
        painter.setBrush(mixed(hue, palette.background, 0.35));
        break;
    case TimelineBar::Kind::Waiting:
        painter.setPen(QPen(hue, 1.2, Qt::DashLine));
        painter.setBrush(palette.background);
        break;
    case TimelineBar::Kind::Missing:
        painter.setPen(QPen(palette.bad, 1.2));
        painter.setBrush(QBrush(palette.bad, Qt::BDiagPattern));
        words = palette.badText;
        break;
    }
    painter.drawRoundedRect(box, 2, 2);
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(words);
    const double room = width() - namesWidth - left;
    painter.drawText(QRectF(left, box.bottom() + 1, room, 16), Qt::AlignLeft | Qt::AlignVCenter,
                     painter.fontMetrics().elidedText(bar.words, Qt::ElideRight, int(room)));
}

void TimelineView::paintAnswer(QPainter& painter, const TimeAxis& axis) const
{
    if (!m_picture.answeredAt)
        return;
    const Palette& palette = m_theme.palette();
    const double x = axis.at(*m_picture.answeredAt);
    const double bottom = top + laneHeight * static_cast<double>(m_picture.lanes.size());
    painter.setPen(QPen(m_picture.isOk ? palette.text : palette.bad, 2));
    painter.drawLine(QPointF(x, top - 6), QPointF(x, bottom));
    painter.setFont(m_theme.font(FontRole::Strong));
    const QString words =
        tr("%1 after %2")
            .arg(m_picture.isOk ? tr("answered") : tr("failed"), latencyWords(*m_picture.answeredAt));
    const double width = painter.fontMetrics().horizontalAdvance(words);
    const double room = this->width() - namesWidth;
    painter.drawText(QRectF(qBound(0.0, x - width / 2, qMax(0.0, room - width - 2)), 0, width + 2, top - 6),
                     Qt::AlignVCenter, words);
}

void TimelineView::paintMarker(QPainter& painter, const TimeAxis& axis) const
{
    const Palette& palette = m_theme.palette();
    const double x = axis.at(m_moment);
    const double bottom = top + laneHeight * static_cast<double>(m_picture.lanes.size());
    painter.setPen(QPen(palette.accent, hasFocus() ? 2 : 1, Qt::DashLine));
    painter.drawLine(QPointF(x, top), QPointF(x, bottom));
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette.accent);
    painter.drawPolygon(QPolygonF{{x - 5, bottom + 5}, {x + 5, bottom + 5}, {x, bottom - 3}});
}

QList<double> TimelineView::moments() const
{
    QList<double> all{0};
    for (const TimelineBar& bar : m_picture.bars)
        all << bar.from << bar.to;
    for (const TimelineMessage& message : m_picture.messages)
        all << message.at;
    if (m_picture.answeredAt)
        all << *m_picture.answeredAt;
    std::sort(all.begin(), all.end());
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
}

void TimelineView::moveTo(QPointF point)
{
    const TimeAxis axis = this->axis();
    const QList<double> all = moments();
    const auto distance = [&](double ms) { return std::abs(axis.at(ms) - (point.x() - namesWidth)); };
    const auto nearest = std::min_element(all.begin(), all.end(),
                                          [&](double a, double b) { return distance(a) < distance(b); });
    setMoment(*nearest);
}

void TimelineView::mousePressEvent(QMouseEvent* event)
{
    moveTo(event->position());
}

void TimelineView::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons().testFlag(Qt::LeftButton))
        moveTo(event->position());
}

void TimelineView::keyPressEvent(QKeyEvent* event)
{
    const QList<double> all = moments();
    if (event->key() == Qt::Key_Right) {
        const auto next = std::upper_bound(all.begin(), all.end(), m_moment);
        setMoment(next == all.end() ? m_moment : *next);
    } else if (event->key() == Qt::Key_Left) {
        const auto here = std::lower_bound(all.begin(), all.end(), m_moment);
        setMoment(here == all.begin() ? 0 : *std::prev(here));
    } else {
        QWidget::keyPressEvent(event);
    }
}

void TimelineView::focusInEvent(QFocusEvent* event)
{
    QWidget::focusInEvent(event);
    update();
}

void TimelineView::focusOutEvent(QFocusEvent* event)
{
    QWidget::focusOutEvent(event);
    update();
}

} // namespace ringmaster
