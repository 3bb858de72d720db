// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/scene_painter.h"

#include "ui/widgets/ring/ring_words.h"
#include "ui/widgets/scene/client_card.h"
#include "ui/widgets/scene/scene_signs.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPainterPath>

#include <cmath>

namespace ringmaster {
namespace {

constexpr double leastForName = 8; // radius of a node
constexpr double toothLength = 16; // of a tear

class StillPainter {
public:
    StillPainter(QPainter& painter, const ClusterScene& scene, const SceneGeometry& geometry,
                 const Theme& theme)
        : m_painter(painter)
        , m_scene(scene)
        , m_geometry(geometry)
        , m_theme(theme)
        , m_palette(theme.palette())
    {}

    void grounds()
    {
        for (qsizetype i = 0; i < m_geometry.groups.size(); ++i) {
            QStringList members = m_geometry.groups.at(i).members;
            if (m_geometry.tears.isEmpty()) {
                ground(members, m_palette.secondary, false);
                continue;
            }
            if (m_geometry.hasCards())
                continue; // they stand too near to the tear
            const SceneSide& side = m_scene.sides.at(i);
            members.removeIf([&](const QString& node) { return !side.members.contains(node); });
            ground(members, hueOf(side.members.first()), true);
        }
    }

    void groupLabel(qsizetype group, const QRectF& box)
    {
        if (box.isNull())
            return;
        if (!m_geometry.tears.isEmpty())
            return statement(m_scene.sides.at(group), box);
        m_painter.setFont(m_theme.font(FontRole::Section));
        m_painter.setPen(m_palette.secondary);
        centred(m_geometry.groups.at(group).zone, box.center(), box.width());
    }

    void tear(const QLineF& line)
    {
        const int teeth = std::max(2, static_cast<int>(line.length() / toothLength));
        const QLineF across = line.normalVector().unitVector();
        QPolygonF points;
        for (int tooth = 0; tooth <= teeth; ++tooth)
            points.append(line.pointAt(static_cast<double>(tooth) / teeth) +
                          QPointF(across.dx(), across.dy()) * (tooth % 2 == 0 ? 4 : -4));
        for (const auto& [colour, width] :
             {std::pair(m_palette.background, 9.0), std::pair(m_palette.bad, 2.0)}) {
            m_painter.setPen(QPen(colour, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
            m_painter.drawPolyline(points);
        }
    }

    void cutLink(const SceneLink& link)
    {
        const std::optional<SceneWay> way = m_geometry.way(link.from, link.to);
        if (!way)
            return;
        m_painter.strokePath(way->until(1), QPen(m_palette.bad, 1.6, Qt::DashLine));
        drawCross(m_painter, way->at(0.5), std::clamp(m_geometry.radius / 4.5, 5.0, 9.0), m_palette.bad);
    }

    void node(const ShownNode& node, bool isSelected)
    {
        const QPointF centre = m_geometry.centres.value(node.name);
        const double radius = m_geometry.radius;
        const QColor hue = m_palette.node(node.hue);
        if (isSelected) {
            m_painter.setPen(QPen(m_palette.accent, 1.5));
            m_painter.setBrush(m_palette.selection);
            m_painter.drawPath(m_geometry.outlineOf(node.name, m_geometry.hasCards() ? 4 : 5));
        }
        if (m_geometry.hasCards())
            return;
        if (radius < leastForName) { // hundreds of nodes: a plain dot is much quicker
            m_painter.setPen(Qt::NoPen);
            m_painter.setBrush(node.isRunning() ? hue : m_palette.background);
            m_painter.setRenderHint(QPainter::Antialiasing, false);
            m_painter.drawEllipse(centre, radius, radius);
            m_painter.setRenderHint(QPainter::Antialiasing);
            return badge(node, centre);
        }
        const Qt::PenStyle edge = node.state == NodeState::Up ? Qt::SolidLine
                                  : node.isRunning()          ? Qt::DashLine
                                                              : Qt::DotLine;
        m_painter.setPen(QPen(hue, radius > 18 ? 2.5 : 1.8, edge));
        m_painter.setBrush(node.isRunning() ? m_palette.panel : m_palette.background);
        m_painter.drawEllipse(centre, radius, radius);
        if (node.isRunning()) {
            m_painter.setPen(Qt::NoPen);
            m_painter.setBrush(mixed(hue, m_palette.panel, 0.18));
            m_painter.drawEllipse(centre, radius * 0.8, radius * 0.8);
        }
        name(node, centre);
        badge(node, centre + QPointF(0.74, -0.74) * radius);
    }

    void envelopes()
    {
        for (const ShownNode& node : m_scene.nodes) {
            if (!node.hints.isEmpty() && !m_geometry.hasCards())
                drawEnvelope(m_painter,
                             m_geometry.centres.value(node.name) + QPointF(0.7, 0.75) * m_geometry.radius, 12,
                             hueOf(node.hints.firstKey()), m_palette);
        }
    }

private:
    QColor hueOf(const QString& name) const
    {
        const ShownNode* node = m_scene.node(name);
        return node ? m_palette.node(node->hue) : m_palette.faint;
    }

    QFont sized(FontRole role, double pixels) const
    {
        QFont font = m_theme.font(role);
        font.setPixelSize(static_cast<int>(pixels));
        return font;
    }

    // A patch below these nodes, which stays inside the ring.
    void ground(const QStringList& members, const QColor& colour, bool isFilled)
    {
        QPolygonF centres;
        for (const QString& member : members)
            centres.append(m_geometry.centres.value(member));
        const QColor tint = mixed(colour, m_palette.background, 0.1);
        const double width = 2 * m_geometry.radius + (m_geometry.hasCards() ? 40 : 16);
        m_painter.setPen(QPen(tint, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        m_painter.setBrush(tint);
        if (centres.size() == 1)
            m_painter.drawPoint(centres.first());
        else if (isFilled)
            m_painter.drawPolygon(centres, Qt::WindingFill);
        else
            m_painter.drawPolyline(centres);
    }

    void statement(const SceneSide& side, QRectF box)
    {
        const bool isRight = box.center().x() > m_geometry.layout.ring.centre.x();
        m_painter.fillRect(box, m_palette.background);
        m_painter.fillRect(QRectF(isRight ? box.right() - 3 : box.left(), box.top(), 3, box.height()),
                           hueOf(side.members.first()));
        box.translate(isRight ? -SceneLabels::statementIndent : SceneLabels::statementIndent, 0);
        const auto line = [&](const QString& text, FontRole role, const QColor& ink) {
            m_painter.setFont(m_theme.font(role));
            m_painter.setPen(ink);
            m_painter.drawText(box, (isRight ? Qt::AlignRight : Qt::AlignLeft) | Qt::TextSingleLine, text);
            box.translate(0, SceneLabels::statementLine);
        };
        line(groupWords(side.members), FontRole::Strong, m_palette.text);
        for (const RingLine& each : side.statement)
            line(each.text, FontRole::Secondary, toneColour(each.tone, m_palette));
    }

    void centred(const QString& text, QPointF centre, double width)
    {
        m_painter.drawText(QRectF(centre.x() - width / 2, centre.y() - 20, width, 40),
                           Qt::AlignCenter | Qt::TextSingleLine,
                           QFontMetricsF(m_painter.font()).elidedText(text, Qt::ElideMiddle, width));
    }

    void name(const ShownNode& node, QPointF centre)
    {
        constexpr double leastPixels = 8;
        const double room = 2 * m_geometry.radius - 4;
        const double wished = std::min(m_geometry.radius * 0.55 + 2, 18.0);
        const double width = QFontMetricsF(sized(FontRole::Strong, wished)).horizontalAdvance(node.name);
        m_painter.setFont(
            sized(FontRole::Strong, std::max(leastPixels, std::min(wished, wished * (room - 2) / width))));
        m_painter.setPen(node.isRunning() ? m_palette.text : m_palette.secondary);
        centred(node.name, centre, room + 2);
    }

    void badge(const ShownNode& node, QPointF centre)
    {
        const bool isPaused = node.state == NodeState::Paused;
        if (!isPaused && node.state != NodeState::Down && node.state != NodeState::Stopped)
            return;
        const double radius = std::clamp(m_geometry.radius * 0.32, 6.0, 9.0);
        const double reach = radius * 0.36;
        m_painter.setPen(QPen(m_palette.background, 2));
        m_painter.setBrush(node.state == NodeState::Down ? m_palette.bad
                           : isPaused                    ? m_palette.warning
                                                         : m_palette.secondary);
        m_painter.drawEllipse(centre, radius + 1, radius + 1);
        if (node.state == NodeState::Down)
            return drawCross(m_painter, centre, reach, m_palette.panel);
        const QRectF square(centre - QPointF(reach, reach), QSizeF(2 * reach, 2 * reach));
        m_painter.fillRect(isPaused ? square.adjusted(0, -1, -1.3 * reach, 1) : square, m_palette.panel);
        if (isPaused)
            m_painter.fillRect(square.adjusted(1.3 * reach, -1, 0, 1), m_palette.panel);
    }

    QPainter& m_painter;
    const ClusterScene& m_scene;
    const SceneGeometry& m_geometry;
    const Theme& m_theme;
    const Palette& m_palette;
};

} // namespace

void paintNodes(QPainter& painter, const ClusterScene& scene, const SceneGeometry& geometry,
                const QString& selected, const Theme& theme)
{
    painter.setRenderHint(QPainter::Antialiasing);
    StillPainter still(painter, scene, geometry, theme);
    still.grounds();
    for (const QLineF& tear : geometry.tears)
        still.tear(tear);
    for (const SceneLink& link : scene.cutLinks)
        still.cutLink(link);
    for (const ShownNode& node : scene.nodes)
        still.node(node, node.name == selected);
}

void paintScene(QPainter& painter, const ClusterScene& scene, const SceneGeometry& geometry,
                const SceneLabels& labels, const QString& selected, const Theme& theme)
{
    if (scene.nodes.isEmpty())
        return;
    paintNodes(painter, scene, geometry, selected, theme);
    TextCard others =
        clientCard({.name = scene.clients.isEmpty() ? QCoreApplication::translate("ScenePainter", "Clients")
                                                    : QCoreApplication::translate("ScenePainter", "Others"),
                    .near = {}},
                   {.width = geometry.layout.client.width()}, theme);
    others.moveTo(geometry.layout.client.topLeft());
    others.paint(painter);
    for (const SceneLabels::Client& client : labels.clients)
        client.text.paint(painter);
    StillPainter still(painter, scene, geometry, theme);
    still.envelopes();
    for (qsizetype group = 0; group < labels.groups.size(); ++group)
        still.groupLabel(group, labels.groups.at(group));
    paintLeaders(painter, geometry, labels, theme);
    paintCards(painter, labels);
}

void paintLeaders(QPainter& painter, const SceneGeometry& geometry, const SceneLabels& labels,
                  const Theme& theme)
{
    for (const SceneLabels::Card& card : labels.cards) {
        if (card.isAside)
            drawLeader(painter, geometry, card.node, card.text.box(), theme.palette());
    }
}

void paintCards(QPainter& painter, const SceneLabels& labels)
{
    for (const SceneLabels::Card& card : labels.cards)
        card.text.paint(painter);
}

} // namespace ringmaster
