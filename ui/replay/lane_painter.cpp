// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/lane_painter.h"

#include "ui/replay/replay_words.h"
#include "ui/session/words.h"
#include "ui/theme/row_painting.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr double futureOpacity = 0.35;
constexpr double laneMarkSize = 12;
constexpr double laneLabelHeight = 14;
constexpr int laneLabelPixels = 11;
constexpr int stepsLookedAhead = 200; // for messages that leave within the picture and arrive beyond it
constexpr recording::Time sameMoment{2};
constexpr recording::Time longGap = std::chrono::milliseconds(100);

const QString& placeOf(const recording::Event& event)
{
    const auto* message = event.as<recording::Message>();
    return message ? message->to : event.node;
}

} // namespace

double departureOf(const Playback& playback, int step)
{
    const recording::Event& message = playback.eventAt(step);
    const recording::Time sent = message.as<recording::Message>()->sent;
    const int before = std::min(playback.stepAt(sent), step - 1);
    for (int cause = before; cause >= 0 && sent - playback.eventAt(cause).at <= sameMoment; --cause) {
        if (placeOf(playback.eventAt(cause)) == message.node)
            return cause;
    }
    return before + 0.5;
}

LanePainter::LanePainter(QPainter& painter, const LaneGeometry& geometry, const Playback& playback,
                         const Theme& theme)
    : m_painter(painter)
    , m_geometry(geometry)
    , m_playback(playback)
    , m_theme(theme)
    , m_palette(theme.palette())
    , m_lastStep(std::min(geometry.lastStep(), playback.stepCount() - 1))
{}

void LanePainter::paint()
{
    const QRectF plot = m_geometry.plot();
    const double half = LaneGeometry::columnWidth / 2;
    m_painter.setRenderHint(QPainter::Antialiasing);
    m_painter.fillRect(plot, m_palette.panel);
    paintNames();
    if (m_playback.stepCount() == 0)
        return;
    m_painter.setClipRect(QRectF(plot.left(), 0, plot.width(), m_geometry.area.height()));
    m_painter.fillRect(
        QRectF(m_geometry.columnX(m_playback.step()) - half, plot.top(), 2 * half, plot.height()),
        m_palette.selection);
    QFont font = m_theme.font(FontRole::Secondary);
    font.setPixelSize(laneLabelPixels);
    m_painter.setFont(font);
    for (int lane = 0; lane < m_geometry.lanes; ++lane)
        paintLane(lane, m_playback.run().nodes().value(lane - 1));
    for (int step = m_geometry.firstStep(); step <= m_lastStep; ++step)
        paintGap(step);
    // Later steps first, so that the labels of the past lie on top.
    for (int step = std::min(m_lastStep + stepsLookedAhead, m_playback.stepCount() - 1);
         step >= m_geometry.firstStep(); --step) {
        const bool isMessage = m_playback.eventAt(step).as<recording::Message>() != nullptr;
        if (step <= m_lastStep || (isMessage && departureOf(m_playback, step) < m_lastStep))
            paintStep(step);
    }
}

void LanePainter::paintNames()
{
    m_painter.setFont(m_theme.font(FontRole::Strong));
    m_painter.setPen(m_palette.text);
    const auto paintName = [this](double left, double y, const QString& name) {
        paintCut(m_painter, QRectF(left, y - 10, LaneGeometry::namesWidth - left - 4, 20).toRect(),
                 Qt::AlignLeft, name);
    };
    paintName(0, m_geometry.laneY(0), ReplayWords::tr("Clients"));
    for (const QString& node : m_playback.run().nodes()) {
        const double y = yOf(node);
        drawNodeSign(m_painter, QRectF(0, y - laneMarkSize / 2, laneMarkSize, laneMarkSize), m_palette,
                     m_playback.hueOf(node), signOf(m_playback.run().stateOf(node, m_playback.index())),
                     m_palette.background);
        paintName(laneMarkSize + 6, y, visibleText(node));
    }
}

// The lane of a node is hatched where the node does not run.
void LanePainter::paintLane(int lane, const QString& node)
{
    const double y = m_geometry.laneY(lane);
    m_painter.setPen(QPen(mixed(m_palette.faint, m_palette.panel, 0.6), 1));
    m_painter.drawLine(QPointF(m_geometry.plot().left(), y), QPointF(m_geometry.plot().right(), y));
    for (int step = std::max(0, m_geometry.firstStep() - 1); lane > 0 && step <= m_lastStep; ++step) {
        const recording::NodeChange* state = m_playback.run().stateOf(node, m_playback.indexAt(step));
        if (!state || state->process == recording::Process::Up)
            continue;
        const QRectF band(m_geometry.columnX(step), y - 5, LaneGeometry::columnWidth, 10);
        const bool isPaused = state->process == recording::Process::Paused;
        m_painter.fillRect(band, QBrush(m_palette.node(m_playback.hueOf(node)),
                                        isPaused ? Qt::VerPattern : Qt::BDiagPattern));
    }
}

// A long silence breaks the lanes.
void LanePainter::paintGap(int step)
{
    if (step == 0)
        return;
    const recording::Time gap = m_playback.eventAt(step).at - m_playback.eventAt(step - 1).at;
    const QRectF plot = m_geometry.plot();
    const QRectF foot(m_geometry.columnX(step - 0.5), plot.bottom(), LaneGeometry::columnWidth,
                      LaneGeometry::footHeight);
    if (gap >= longGap)
        m_painter.fillRect(QRectF(foot.left() - 3, plot.top(), 6, plot.height()), m_palette.background);
    m_painter.setPen(gap >= longGap ? m_palette.text : m_palette.secondary);
    m_painter.drawText(foot, Qt::AlignCenter | Qt::TextDontClip, ReplayWords::gap(gap));
}

void LanePainter::paintStep(int step)
{
    const recording::Event& event = m_playback.eventAt(step);
    m_painter.setOpacity(step > m_playback.step() ? futureOpacity : 1);
    if (const auto* message = event.as<recording::Message>())
        paintMessage(step, *message);
    else if (requestOf(event))
        paintClientArrow(step);
    else if (event.node.isEmpty() || event.as<recording::Fault>() || event.as<recording::Healed>())
        paintAcross(step);
    else
        paintOnLane(step);
}

// A message that does not arrive ends in a cross before the receiver's lane.
void LanePainter::paintMessage(int step, const recording::Message& message)
{
    const recording::Event& event = m_playback.eventAt(step);
    const double from = yOf(event.node);
    const double to = yOf(message.to);
    const Side beyond = to > from ? Side::Below : Side::Above;
    QLineF line(m_geometry.columnX(departureOf(m_playback, step)), from, m_geometry.columnX(step), to);
    if (message.fate == recording::Fate::Arrived) {
        paintArrow(line, penFor(step, event.isBackground ? m_palette.faint : m_palette.secondary));
        return paintLabel(step, line.p2(), beyond, m_palette.secondary);
    }
    line.setP2({line.x2(), to + (to > from ? -9 : 9)});
    QPen pen = penFor(step, m_palette.secondary);
    pen.setStyle(Qt::DashLine);
    m_painter.setPen(pen);
    m_painter.drawLine(line);
    m_painter.setPen(QPen(m_palette.bad, 2, Qt::SolidLine, Qt::RoundCap));
    m_painter.drawLine(line.p2() + QPointF(-4, -4), line.p2() + QPointF(4, 4));
    m_painter.drawLine(line.p2() + QPointF(-4, 4), line.p2() + QPointF(4, -4));
    paintLabel(step, {line.x2(), to}, beyond, m_palette.badText);
}

void LanePainter::paintClientArrow(int step)
{
    const recording::Event& event = m_playback.eventAt(step);
    const auto* request = event.as<recording::Request>();
    const bool isAccused = m_playback.accusedRequests().contains(*requestOf(event));
    const QPointF node(m_geometry.columnX(step), yOf(event.node));
    const QPointF client(m_geometry.columnX(step + (request ? -0.2 : 0.2)), m_geometry.laneY(0));
    paintArrow(request ? QLineF(client, node) : QLineF(node, client),
               isAccused ? QPen(m_palette.bad, 2) : penFor(step, m_palette.text));
    paintLabel(step, {node.x(), client.y()}, Side::Above,
               isAccused                            ? m_palette.badText
               : healthOf(event) == Health::Warning ? m_palette.warningText
                                                    : m_palette.text);
}

void LanePainter::paintOnLane(int step)
{
    const recording::Event& event = m_playback.eventAt(step);
    const QPointF at(m_geometry.columnX(step), yOf(event.node));
    const int hue = m_playback.hueOf(event.node);
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(m_palette.node(hue));
    QRectF box(0, 0, laneMarkSize, laneMarkSize);
    box.moveCenter(at);
    if (const auto* change = event.as<recording::NodeChange>())
        drawNodeSign(m_painter, box, m_palette, hue, signOf(change), m_palette.panel);
    else if (event.as<recording::Stored>())
        m_painter.drawRoundedRect(box.adjusted(-10, 1.5, 10, -1.5), 2, 2);
    else
        m_painter.drawEllipse(at, 4, 4);
    paintLabel(step, at + QPointF(0, 3), Side::Below, m_palette.text);
}

// Events of the whole cluster are lines across all lanes.
void LanePainter::paintAcross(int step)
{
    const Health health = healthOf(m_playback.eventAt(step));
    const auto [line, words] = health == Health::Bad ? std::pair(m_palette.bad, m_palette.badText)
                               : health == Health::Warning
                                   ? std::pair(m_palette.warning, m_palette.warningText)
                               : health == Health::Good ? std::pair(m_palette.good, m_palette.goodText)
                                                        : std::pair(m_palette.faint, m_palette.secondary);
    const QPointF head(m_geometry.columnX(step), m_geometry.plot().top());
    m_painter.setPen(health == Health::Bad ? QPen(line, 2.5) : QPen(line, 1.5, Qt::DashLine));
    m_painter.drawLine(head, QPointF(head.x(), m_geometry.plot().bottom()));
    paintLabel(step, head, Side::Above, words);
}

void LanePainter::paintArrow(QLineF line, const QPen& pen)
{
    constexpr double headLength = 8;
    constexpr double headDegrees = 20;
    if (line.length() < headLength)
        return;
    QLineF left(line.p2(), line.p1());
    left.setLength(headLength);
    QLineF right = left;
    line.setP2(left.center());
    left.setAngle(left.angle() + headDegrees);
    right.setAngle(right.angle() - headDegrees);
    m_painter.setPen(pen);
    m_painter.drawLine(line);
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(pen.color());
    m_painter.drawPolygon(QPolygonF{left.p1(), left.p2(), right.p2()});
}

void LanePainter::paintLabel(int step, QPointF at, Side side, const QColor& colour)
{
    const double width = LaneGeometry::columnWidth - 2;
    const QRectF box(at.x() - width / 2, side == Side::Above ? at.y() - laneLabelHeight - 1 : at.y() + 1,
                     width, laneLabelHeight);
    m_painter.setPen(colour);
    paintCut(m_painter, box.toRect(), Qt::AlignHCenter, ReplayWords::label(m_playback.eventAt(step)));
}

double LanePainter::yOf(const QString& node) const
{
    return m_geometry.laneY(static_cast<int>(m_playback.run().nodes().indexOf(node)) + 1);
}

QPen LanePainter::penFor(int step, const QColor& colour) const
{
    return step == m_playback.step() ? QPen(m_palette.accent, 2) : QPen(colour, 1.2);
}

} // namespace ringmaster
