// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/time_slider.h"

#include <QMouseEvent>
#include <QPainter>

namespace ringmaster {
namespace {

constexpr double trackInset = 10;
constexpr double trackY = 13;
constexpr double snapPixels = 5;
constexpr qint64 shortestSpanMs = 45'000;
constexpr qint64 pastMarkMs = 1000; // Left goes to the mark before the one that has just begun

} // namespace

TimeSlider::TimeSlider(ScenePlayer& player, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_player(player)
    , m_theme(theme)
{
    setObjectName(QStringLiteral("timeSlider"));
    setAccessibleName(tr("Time; Left and Right go from event to event"));
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    connect(&player, &ScenePlayer::moved, this, [this] {
        const bool hasMarks = !m_player.history().marks().empty();
        const std::pair<int, qint64> now(static_cast<int>(xOf(m_player.shownMs())),
                                         hasMarks ? m_player.nowMs() / 250 : 0);
        if (std::exchange(m_painted, now) != now)
            update();
    });
}

qint64 TimeSlider::spanMs() const
{
    return std::max(shortestSpanMs, m_player.nowMs() - m_player.oldestMs());
}

double TimeSlider::xOf(qint64 ms) const
{
    const double share = 1 - static_cast<double>(m_player.nowMs() - ms) / static_cast<double>(spanMs());
    return trackInset + share * (width() - 2 * trackInset);
}

qint64 TimeSlider::timeAt(double x) const
{
    const double share = (x - trackInset) / (width() - 2 * trackInset);
    return m_player.nowMs() - static_cast<qint64>((1 - share) * static_cast<double>(spanMs()));
}

void TimeSlider::paintEvent(QPaintEvent*)
{
    const Palette& palette = m_theme.palette();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(palette.hairline, 4, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(QPointF(trackInset, trackY), QPointF(width() - trackInset, trackY));
    paintMarks(painter);
    painter.setPen(QPen(palette.accent, 2.5));
    painter.setBrush(hasFocus() ? palette.accent : palette.panel);
    painter.drawEllipse(QPointF(xOf(m_player.shownMs()), trackY), 7, 7);
}

// Where labels would overlap, a change of the cluster wins against a request, and otherwise the later one.
void TimeSlider::paintMarks(QPainter& painter) const
{
    const Palette& palette = m_theme.palette();
    QFont font = m_theme.font(FontRole::Secondary);
    font.setPixelSize(10);
    painter.setFont(font);
    QList<const SceneMark*> marks;
    for (const SceneMark& mark : m_player.history().marks()) {
        if (!mark.label.isEmpty() && mark.atMs >= m_player.oldestMs() && mark.atMs <= m_player.nowMs())
            marks.prepend(&mark);
    }
    std::ranges::stable_partition(
        marks, [](const SceneMark* mark) { return mark->sentence.tone != Health::Unknown; });
    QList<QRectF> labels;
    for (const SceneMark* mark : std::as_const(marks)) {
        const Health tone = mark->sentence.tone;
        const QPointF at(xOf(mark->atMs), trackY);
        painter.setPen(Qt::NoPen);
        painter.setBrush(tone == Health::Bad       ? palette.bad
                         : tone == Health::Warning ? palette.warning
                         : tone == Health::Good    ? palette.good
                                                   : palette.accent);
        painter.drawEllipse(at, 3.5, 3.5);
        QRectF box(0, trackY + 8, painter.fontMetrics().horizontalAdvance(mark->label) + 8, 14);
        box.moveLeft(std::max(0.0, std::min(at.x() - box.width() / 2, width() - box.width())));
        if (std::ranges::any_of(labels, [&](const QRectF& other) { return other.intersects(box); }))
            continue;
        labels.append(box);
        painter.setPen(palette.secondary);
        painter.drawText(box, Qt::AlignCenter, mark->label);
    }
}

void TimeSlider::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    m_wasPaused = m_player.isPaused();
    m_player.setPaused(true);
    const double x = event->position().x();
    const std::deque<SceneMark>& marks = m_player.history().marks();
    const auto nearest = std::ranges::min_element(
        marks, {}, [&](const SceneMark& mark) { return std::abs(xOf(mark.atMs) - x); });
    const bool snaps = nearest != marks.end() && std::abs(xOf(nearest->atMs) - x) <= snapPixels;
    m_player.goTo(snaps ? nearest->atMs : timeAt(x));
}

void TimeSlider::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons().testFlag(Qt::LeftButton))
        m_player.goTo(timeAt(event->position().x()));
}

void TimeSlider::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    if (event->position().x() >= width() - trackInset && !m_wasPaused)
        m_player.goLive();
    else
        m_player.setPaused(m_wasPaused);
}

void TimeSlider::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return goToMark(-1);
    case Qt::Key_Right:
        return goToMark(1);
    case Qt::Key_Home:
        return m_player.goTo(m_player.oldestMs());
    case Qt::Key_End:
        return m_player.goLive();
    case Qt::Key_Space:
        return m_player.setPaused(!m_player.isPaused());
    default:
        QWidget::keyPressEvent(event);
    }
}

void TimeSlider::goToMark(int direction)
{
    const std::deque<SceneMark>& marks = m_player.history().marks();
    if (direction < 0) {
        const SceneMark* before =
            m_player.history().markAt(m_player.shownMs() - (m_player.isPaused() ? 1 : pastMarkMs));
        return m_player.goTo(before ? before->atMs : m_player.oldestMs());
    }
    const auto next = std::ranges::upper_bound(marks, m_player.shownMs(), {}, &SceneMark::atMs);
    if (next == marks.end())
        m_player.goLive();
    else
        m_player.goTo(next->atMs);
}

} // namespace ringmaster
