// SPDX-License-Identifier: GPL-3.0-or-later
// Notes where a painter really puts its lines of text, whatever a layout has planned.
#pragma once

#include "ui/widgets/slides/slide_painter.h"

#include <QImage>
#include <QPaintEngine>

#include <functional>

namespace ringmaster {

class PaintedText : private QImage, private QPaintEngine {
public:
    PaintedText(QSize size, const std::function<void(QPainter&)>& paint)
        : QImage(size, Format_RGB32)
        , QPaintEngine(AllFeatures)
    {
        QPainter into(this);
        paint(into);
    }

    // Returns those of the texts that were not painted whole.
    QStringList lacks(QStringList texts) const
    {
        QString all;
        for (const Line& line : m_lines)
            all += line.text;
        all.remove(u' ');
        texts.removeIf([&](QString text) { return all.contains(text.remove(u' ')); });
        return texts;
    }

    // Returns the lines that leave the picture, or cover a disc, the edge of a card or another line.
    QStringList collisions(const SceneGeometry& nodes, const QTransform& onto = {}) const
    {
        QStringList found;
        for (const Line& line : m_lines) {
            if (!QRectF(rect()).contains(line.box))
                found.append(line.text + QStringLiteral(" leaves the picture"));
            for (auto node = nodes.centres.begin(); node != nodes.centres.end(); ++node) {
                const QRectF card = onto.mapRect(nodes.boxOf(node.key()));
                if (nodes.hasCards() ? card.intersects(line.box) && !card.contains(line.box)
                                     : line.text != node.key() &&
                                           Disc{onto.map(*node), nodes.radius * onto.m11()}.touches(line.box))
                    found.append(line.text + QStringLiteral(" covers ") + node.key());
            }
            for (const Line& other : m_lines) {
                if (&line < &other && line != other && line.box.intersects(other.box))
                    found.append(line.text + QStringLiteral(" covers ") + other.text);
            }
        }
        return found;
    }

    // Returns the lines that lie within the box.
    QStringList within(const QRectF& box) const
    {
        QStringList texts;
        for (const Line& line : m_lines) {
            if (box.contains(line.box))
                texts.append(line.text);
        }
        return texts;
    }

private:
    struct Line {
        QString text;
        QRectF box;
        bool operator==(const Line&) const = default;
    };

    int devType() const override { return QInternal::UnknownDevice; }
    QPaintEngine* paintEngine() const override { return const_cast<PaintedText*>(this); }
    Type type() const override { return User; }
    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    void updateState(const QPaintEngineState&) override {}
    void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
    void drawPath(const QPainterPath&) override {}
    using QPaintEngine::drawPolygon;
    void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
    void drawTextItem(const QPointF& at, const QTextItem& item) override
    {
        const double height = item.font().pixelSize();
        const QRectF box(at.x() + 0.5, at.y() - 0.8 * height, item.width() - 1, height);
        m_lines.append({item.text(), painter()->transform().mapRect(box)});
    }

    QList<Line> m_lines;
};

// Returns the clients that have no card, or whose way to their node crosses a tear.
inline QStringList clientsOnWrongSide(const QList<ShownClient>& clients, const QMap<QString, QRectF>& cards,
                                      const SceneGeometry& nodes)
{
    QStringList wrong;
    for (const ShownClient& client : clients) {
        const QLineF way(cards.value(client.name).center(), nodes.centres.value(client.near));
        const auto isCrossed = [&](const QLineF& tear) {
            return !client.near.isEmpty() && way.intersects(tear) == QLineF::BoundedIntersection;
        };
        if (!cards.contains(client.name) || std::ranges::any_of(nodes.tears, isCrossed))
            wrong.append(client.name + QStringLiteral(" does not stand on the side of ") + client.near);
    }
    return wrong;
}

// Returns what is wrong with the slide on a screen of this size; empty if nothing is covered, cut or left
// out.
inline QString flawsOfSlide(const Slide& slide, QSize screen, const Theme& theme,
                            SlideShape shape = SlideShape::Wide)
{
    const SlideLayout layout = SlideLayout::of(slide, QStringLiteral("Space: Next"), theme, shape);
    const PaintedText text(screen,
                           [&](QPainter& painter) { paintSlide(painter, screen, slide, layout, theme); });
    QStringList wanted{slide.title, shape == SlideShape::Wide ? slide.caption.text : QString()};
    for (const ShownNode& node : slide.scene.nodes) {
        wanted.append(node.name);
        for (const HeldRow& row : slide.holdings.value(node.name))
            wanted += row.values;
    }
    for (const ShownClient& client : slide.clients)
        wanted.append(client.told.value(client.told.size() - 1).text);
    return (text.collisions(layout.geometry, SlideLayout::onto(screen, layout.frame.canvas)) +
            clientsOnWrongSide(slide.clients, layout.clients, layout.geometry) + text.lacks(wanted))
        .join(u'\n');
}

} // namespace ringmaster
