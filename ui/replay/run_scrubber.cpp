// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/run_scrubber.h"

#include "ui/replay/replay_words.h"

#include <QMouseEvent>
#include <QPainter>

#include <cmath>

namespace ringmaster {

namespace {

constexpr int scrubberHeight = 40;
constexpr double trackInset = 8;
constexpr double trackY = 25;
constexpr double tallestBar = 20;
constexpr double barPitch = 3;
constexpr double trackMarkSize = 9;

} // namespace

RunScrubber::RunScrubber(Playback& playback, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_playback(playback)
    , m_theme(theme)
{
    setAccessibleName(tr("Time in the run"));
    setMinimumSize(120, scrubberHeight);
    setCursor(Qt::PointingHandCursor);
    const auto redraw = [this] {
        m_track = {};
        update();
    };
    connect(&playback, &Playback::moved, this, qOverload<>(&QWidget::update));
    connect(&playback, &Playback::filterChanged, this, redraw);
    connect(&theme, &Theme::changed, this, redraw);
}

double RunScrubber::xOf(recording::Time time) const
{
    const auto whole = static_cast<double>(std::max<qint64>(1, m_playback.run().duration().count()));
    return trackInset + (width() - 2 * trackInset) * static_cast<double>(time.count()) / whole;
}

recording::Time RunScrubber::timeAt(double x) const
{
    const double share = std::clamp((x - trackInset) / (width() - 2 * trackInset), 0.0, 1.0);
    return recording::Time(std::llround(share * static_cast<double>(m_playback.run().duration().count())));
}

void RunScrubber::paintEvent(QPaintEvent*)
{
    if (const QSize pixels = size() * devicePixelRatioF(); m_track.size() != pixels) {
        m_track = QPixmap(pixels);
        m_track.setDevicePixelRatio(devicePixelRatioF());
        m_track.fill(Qt::transparent);
        QPainter into(&m_track);
        paintActivity(into);
        paintMarks(into);
    }
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_track);
    if (!m_playback.current())
        return;
    const double x = xOf(m_playback.current()->at);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_theme.palette().accent, 2));
    painter.setBrush(m_theme.palette().accent);
    painter.drawLine(QPointF(x, 4), QPointF(x, trackY + 2));
    painter.drawEllipse(QPointF(x, 5), 3.5, 3.5);
}

// The height of a bar is the square root of its steps, so that a single one remains visible beside a burst.
void RunScrubber::paintActivity(QPainter& painter) const
{
    std::vector<int> counts;
    int passed = -1;
    for (double x = trackInset; x < width() - trackInset; x += barPitch) {
        const int last = m_playback.stepAt(timeAt(x + barPitch));
        counts.push_back(last - std::exchange(passed, last));
    }
    const Palette& palette = m_theme.palette();
    const double most = std::max(1, std::ranges::max(counts));
    for (size_t bar = 0; bar < counts.size(); ++bar) {
        const double tall = std::ceil(tallestBar * std::sqrt(counts[bar] / most));
        painter.fillRect(
            QRectF(trackInset + barPitch * static_cast<double>(bar), trackY - tall, barPitch - 1, tall),
            mixed(palette.faint, palette.panel, 0.6));
    }
    painter.fillRect(QRectF(trackInset, trackY, width() - 2 * trackInset, 1), palette.faint);
}

// Objections lie on top. Of several marks of one kind on one pixel only the first is painted.
void RunScrubber::paintMarks(QPainter& painter) const
{
    const recording::Run& run = m_playback.run();
    for (const Health health : {Health::Unknown, Health::Good, Health::Warning, Health::Bad}) {
        double painted = -1;
        for (const recording::EventIndex mark : run.marks()) {
            const double x = std::round(xOf(run.at(mark).at));
            if (healthOf(run.at(mark)) == health && std::exchange(painted, x) != x)
                drawHealth(painter, QRectF(x - trackMarkSize / 2, trackY + 4, trackMarkSize, trackMarkSize),
                           health, m_theme.palette());
        }
    }
}

// A click on a mark goes exactly to it.
void RunScrubber::mousePressEvent(QMouseEvent* event)
{
    const recording::Run& run = m_playback.run();
    const auto distance = [&](recording::EventIndex mark) {
        return std::abs(xOf(run.at(mark).at) - event->position().x());
    };
    const auto nearest = std::ranges::min_element(run.marks(), {}, distance);
    if (event->position().y() > trackY && nearest != run.marks().end() && distance(*nearest) < trackMarkSize)
        m_playback.goToTime(run.at(*nearest).at);
    else
        m_playback.goToTime(timeAt(event->position().x()));
}

void RunScrubber::mouseMoveEvent(QMouseEvent* event)
{
    if (event->buttons().testFlag(Qt::LeftButton))
        m_playback.goToTime(timeAt(event->position().x()));
}

} // namespace ringmaster
