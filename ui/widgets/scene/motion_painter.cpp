// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/motion_painter.h"

#include "ui/widgets/scene/range_moves.h"
#include "ui/widgets/scene/scene_painter.h"
#include "ui/widgets/scene/scene_signs.h"

#include <QCoreApplication>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringmaster {
namespace {

constexpr double fadeMs = 300;
constexpr double headLength = 8;
constexpr double noteReach = 112;
constexpr double missingEndsAt = 0.68; // of the way
constexpr qsizetype mostLabelledStreams = 6;

double shareOf(const Flight& flight, int ms)
{
    const double share = std::clamp(
        static_cast<double>(ms - flight.beginsMs) / std::max(1, flight.endsMs - flight.beginsMs), 0.0, 1.0);
    return (share + share * share * (3 - 2 * share)) / 2; // eases a little at both ends
}

class MotionPainter {
public:
    MotionPainter(QPainter& painter, const SceneMoment& moment, const Theme& theme)
        : m_painter(painter)
        , m_moment(moment)
        , m_geometry(moment.geometry)
        , m_theme(theme)
        , m_palette(theme.palette())
        , m_room(moment.labels.room)
    {}

    void stream(const SceneStream& stream)
    {
        const std::optional<SceneWay> way = m_geometry.way(stream.link.from, stream.link.to);
        if (!way)
            return;
        const SceneWay beside{way->line.translated(way->across() * 4), way->bend};
        const QColor hue = hueOf(stream.link.to);
        m_painter.strokePath(beside.until(1),
                             QPen(mixed(hue, m_palette.background, 0.22), 7, Qt::SolidLine, Qt::RoundCap));
        QPen dots(hue, 3.5, Qt::CustomDashLine, Qt::RoundCap);
        dots.setDashPattern({0.1, 2.9});
        dots.setDashOffset(m_theme.isMotionReduced() ? 0 : -static_cast<double>(m_moment.ms % 300) / 100);
        m_painter.strokePath(beside.until(1), dots);
        drawArrowHead(m_painter, beside, headLength, hue);
        if (m_moment.scene.streams.size() > mostLabelledStreams)
            return;
        const QString share =
            QCoreApplication::translate("MotionPainter", "%1 %").arg(static_cast<int>(100 * stream.progress));
        if (const auto box = m_room.place(beside.spotsOn(pillSize(share, m_theme))))
            drawPill(m_painter, *box, {share}, m_theme);
    }

    void faint(const Playing& playing)
    {
        m_painter.setPen(Qt::NoPen);
        for (const Flight& flight : playing.play->flights) {
            if (playing.ms < flight.beginsMs || playing.ms >= flight.endsMs ||
                flight.kind == Flight::Kind::Missing)
                continue;
            if (const std::optional<SceneWay> way = wayOf(flight, *playing.play)) {
                QColor colour = colourOf(flight);
                colour.setAlphaF(flight.kind == Flight::Kind::Failure ? 0.9F : 0.5F);
                m_painter.setBrush(colour);
                m_painter.drawEllipse(way->at(shareOf(flight, playing.ms)), 3, 3);
            }
        }
    }

    void clear(const Playing& playing)
    {
        const ScenePlay& play = *playing.play;
        const bool isStill = m_theme.isMotionReduced();
        const int ms = isStill ? play.lengthMs() : playing.ms;
        if (play.weight == ScenePlay::Weight::Whole && !isStill && !play.stays)
            m_painter.setOpacity(std::min(1.0, (play.lengthMs() - ms) / fadeMs));
        for (const Flight& flight : play.flights) {
            const std::optional<SceneWay> way = wayOf(flight, play);
            if (!way || ms < flight.beginsMs)
                continue;
            if (flight.kind == Flight::Kind::Hint)
                hint(flight, *way, ms);
            else
                message(flight, *way, shareOf(flight, ms));
        }
        if (play.weight == ScenePlay::Weight::Whole)
            paintCards(m_painter, m_moment.labels);
        quorum(play, ms);
        notes(play, ms);
        if (isStill)
            numbers(play);
        m_painter.setOpacity(1);
    }

private:
    QColor hueOf(const QString& name) const
    {
        const ShownNode* node = m_moment.scene.node(name);
        return node ? m_palette.node(node->hue) : m_palette.secondary;
    }

    QColor colourOf(const Flight& flight) const
    {
        switch (flight.kind) {
        case Flight::Kind::Reply:
            return hueOf(flight.from);
        case Flight::Kind::Success:
        case Flight::Kind::Repair:
            return m_palette.good;
        case Flight::Kind::Failure:
        case Flight::Kind::Missing:
            return m_palette.bad;
        default:
            return hueOf(flight.to);
        }
    }

    // Messages keep to their right, so both directions can be seen.
    std::optional<SceneWay> wayOf(const Flight& flight, const ScenePlay& play) const
    {
        const auto client = m_moment.labels.clients.find(play.client);
        const bool isShown = client != m_moment.labels.clients.end();
        return m_geometry.way(flight.from, flight.to, isShown ? client->text.box() : m_geometry.layout.client,
                              flight.kind == Flight::Kind::Repair ? 10 : 3.5);
    }

    void message(const Flight& flight, const SceneWay& way, double share)
    {
        const QColor colour = colourOf(flight);
        const bool isMissing = flight.kind == Flight::Kind::Missing;
        const bool isDashed = isMissing || flight.kind == Flight::Kind::StandIn;
        const double reached = isMissing ? share * missingEndsAt : share;
        const QPointF head = way.at(reached);
        m_painter.strokePath(way.until(reached),
                             QPen(mixed(colour, m_palette.background, share < 1 ? 0.9 : 0.7), 1.8,
                                  isDashed ? Qt::DashLine : Qt::SolidLine));
        if (isMissing) {
            if (share >= 1)
                drawCross(m_painter, head, 5, colour);
        } else if (share >= 1) {
            drawArrowHead(m_painter, way, headLength, colour);
        } else {
            QColor glow = colour;
            glow.setAlphaF(0.25F);
            m_painter.setPen(Qt::NoPen);
            m_painter.setBrush(glow);
            m_painter.drawEllipse(head, 10, 10);
            m_painter.setBrush(colour);
            m_painter.drawEllipse(head, 5.5, 5.5);
        }
    }

    void hint(const Flight& flight, const SceneWay& way, int ms)
    {
        if (m_theme.isMotionReduced()) {
            message(flight, way, 1);
            return drawEnvelope(m_painter, way.at(0.5), 22, colourOf(flight), m_palette);
        }
        if (ms >= flight.endsMs)
            return;
        const double share = shareOf(flight, ms);
        const double arc = std::sin(share * std::numbers::pi);
        drawEnvelope(m_painter, way.at(share) + way.across() * 18 * arc, 15 + 9 * arc, colourOf(flight),
                     m_palette);
    }

    void numbers(const ScenePlay& play)
    {
        for (int i = 0; i < play.flights.size(); ++i) {
            const Flight& flight = play.flights.at(i);
            const std::optional<SceneWay> way = wayOf(flight, play);
            if (!way || flight.kind == Flight::Kind::Hint)
                continue;
            if (const auto box = m_room.place(way->spotsOn({18, 18})))
                number(box->center(), i + 1, colourOf(flight));
        }
    }

    void number(QPointF at, int value, const QColor& colour)
    {
        m_painter.setPen(QPen(colour, 1.5));
        m_painter.setBrush(m_palette.panel);
        m_painter.drawEllipse(at, 9, 9);
        m_painter.setFont(m_theme.font(FontRole::Secondary));
        m_painter.setPen(m_palette.text);
        m_painter.drawText(QRectF(at - QPointF(9, 9), QSizeF(18, 18)), Qt::AlignCenter,
                           QString::number(value));
    }

    // A bar above the coordinator, with one part for each answer that is needed.
    void quorum(const ScenePlay& play, int ms)
    {
        constexpr double gap = 4;
        if (play.needed <= 0 || !m_geometry.centres.contains(play.coordinator))
            return;
        const QRectF box = m_geometry.boxOf(play.coordinator, 4);
        const bool hasFailed = play.failsMs >= 0 && ms >= play.failsMs;
        const double each = (box.width() - gap) / play.needed;
        for (int part = 0; part < play.needed; ++part) {
            const bool isFilled = hasFailed ? part < play.validAnswers
                                            : part < play.answersMs.size() && ms >= play.answersMs.at(part);
            const QColor colour = isFilled    ? m_palette.good
                                  : hasFailed ? m_palette.bad
                                              : mixed(m_palette.faint, m_palette.background, 0.45);
            m_painter.setPen(
                QPen(colour, 4, !isFilled && hasFailed ? Qt::DotLine : Qt::SolidLine, Qt::FlatCap));
            const QPointF left = box.topLeft() + QPointF(gap + part * each, 0);
            m_painter.drawLine(left, left + QPointF(std::max(1.0, each - gap), 0));
        }
    }

    void notes(const ScenePlay& play, int ms)
    {
        QStringList nodes{play.coordinator}; // it chooses first
        for (const PlayNote& note : play.notes)
            nodes.append(note.node);
        nodes.removeDuplicates();
        for (const QString& node : std::as_const(nodes)) {
            if (m_geometry.centres.contains(node))
                noteAt(node, play, ms);
        }
    }

    // The place fits all notes that the node will have, so no note jumps while the play goes on.
    void noteAt(const QString& node, const ScenePlay& play, int ms)
    {
        QSizeF widest;
        QSizeF size;
        const PlayNote* latest = nullptr;
        for (const PlayNote& note : play.notes) {
            if (note.node != node)
                continue;
            const QSizeF needed = pillSize(note.words.text, m_theme);
            widest = widest.expandedTo(needed);
            if (note.atMs <= ms) {
                latest = &note;
                size = needed;
            }
        }
        const QRectF foot = m_moment.labels.noteRoomOf(node);
        if (widest.isEmpty() ||
            (!foot.isNull() && (latest == nullptr || drawNote(m_painter, foot, latest->words, m_theme))))
            return;
        const QPointF centre = m_geometry.centres.value(node);
        const double clearance = node == play.coordinator ? 13 : 6;
        const auto room =
            m_room.place(spotsAround({centre, m_geometry.radius + clearance}, widest, {0, -1}, noteReach));
        if (!room || latest == nullptr)
            return;
        const double slack = (widest.width() - size.width()) / 2;
        const QRectF box = boxAround(nearestIn(boxAround(room->center(), {2 * slack, 0}), centre), size);
        drawLeader(m_painter, m_geometry, node, box, m_palette);
        drawPill(m_painter, box, latest->words, m_theme);
    }

    QPainter& m_painter;
    const SceneMoment& m_moment;
    const SceneGeometry& m_geometry;
    const Theme& m_theme;
    const Palette& m_palette;
    LabelRoom m_room;
};

} // namespace

void paintMotion(QPainter& painter, const SceneMoment& moment, const Theme& theme)
{
    painter.setRenderHint(QPainter::Antialiasing);
    MotionPainter motion(painter, moment, theme);
    for (const SceneStream& stream : moment.scene.streams)
        motion.stream(stream);
    for (const Playing& playing : moment.playing) {
        if (!playing.play->moves.isEmpty())
            paintRangeMoves(painter, moment, playing, theme);
        else if (playing.play->weight != ScenePlay::Weight::Faint)
            motion.clear(playing);
        else if (!theme.isMotionReduced())
            motion.faint(playing);
    }
}

} // namespace ringmaster
