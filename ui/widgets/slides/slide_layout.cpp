// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_layout.h"

#include "ui/widgets/slides/slide_cards.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ringmaster {
namespace {

constexpr double slideMargin = 28;
constexpr QRectF pictureArea(8, 6, SlideLayout::canvas.width() - 16, 626);
constexpr QRectF captionArea(60, 636, SlideLayout::canvas.width() - 120, 78);
constexpr double footerY = 750;
constexpr double laneWidth = 26;
constexpr int bandPoints = 150;

RingLayout slideRing()
{
    RingLayout layout;
    layout.area = pictureArea;
    layout.ring = {.centre = pictureArea.center(), .outer = 298, .inner = 282};
    return layout;
}

QColor arrowColour(Flight::Kind kind, const Palette& palette)
{
    switch (kind) {
    case Flight::Kind::Request:
        return palette.accentText;
    case Flight::Kind::Reply:
    case Flight::Kind::Success:
        return palette.goodText;
    case Flight::Kind::Failure:
    case Flight::Kind::Missing:
        return palette.badText;
    default:
        return palette.warningText;
    }
}

// A lost message ends before the tear, or half way.
SceneWay untilLost(const SceneWay& way, const QList<QLineF>& tears)
{
    constexpr double beforeTear = 16;
    QLineF line(way.line.p1(), way.at(0.5));
    for (const QLineF& tear : tears) {
        if (QPointF crossing; way.line.intersects(tear, &crossing) == QLineF::BoundedIntersection) {
            line.setP2(crossing);
            line.setLength(std::max(line.length() - beforeTear, beforeTear));
        }
    }
    return {line};
}

QList<QPointF> pointsAlong(const SceneWay& way)
{
    const int parts = std::max(1, static_cast<int>(way.line.length() / 12));
    QList<QPointF> points;
    for (int i = 0; i <= parts; ++i)
        points.append(way.at(static_cast<double>(i) / parts));
    return points;
}

// One attempt to place everything in one size of type.
class SlideSetter {
public:
    SlideSetter(const Slide& slide, const Theme& theme, double scale)
        : m_slide(slide)
        , m_palette(theme.palette())
        , m_cards(theme, scale)
    {
        m_layout.geometry = SceneGeometry::of(slide.scene, slideRing(), SceneGeometry::Viewer::InHall);
    }

    SlideLayout set(const QString& footer)
    {
        setFrame(footer);
        for (const QPointF centre : std::as_const(geometry().centres))
            m_room.reserve(Disc{centre, geometry().radius + 5});
        for (const QLineF& tear : geometry().tears)
            avoid({tear}, 8);
        setClients();
        const QList<QList<SlideLayout::Arrow>> arrows = setArrows();
        for (const ShownNode& node : m_slide.scene.nodes)
            setHoldings(node);
        setKey();
        for (int i = 0; i < bandPoints; ++i)
            m_room.avoid(ring().at(static_cast<double>(i) / bandPoints, (ring().inner + ring().outer) / 2),
                         4);
        labelArrows(arrows);
        return m_layout;
    }

    bool isWhole() const { return m_isWhole; }

private:
    struct Number {
        QPointF centre;
        QPointF outwards; // away from the arrow that comes the other way
        QColor colour;
    };

    const SceneGeometry& geometry() const { return m_layout.geometry; }
    const RingGeometry& ring() const { return geometry().layout.ring; }

    void put(TextCard card, QPointF topLeft)
    {
        card.moveTo(topLeft);
        m_room.reserve(card.box().adjusted(-2, -2, 2, 2));
        m_layout.cards.append(card);
    }

    void putAround(const TextCard& card, QPointF centre)
    {
        put(card, boxAround(centre, card.size()).topLeft());
    }

    std::optional<QRectF> place(const TextCard& card, const QList<LabelSpot>& spots)
    {
        const std::optional<QRectF> box = m_room.place(spots);
        if (box)
            put(card, box->topLeft());
        return box;
    }

    void avoid(const SceneWay& way, double cost)
    {
        for (const QPointF point : pointsAlong(way))
            m_room.avoid(point, cost);
    }

    void setFrame(const QString& footer)
    {
        put(m_cards.sentence({m_slide.title}, 24, {420, 60}, Qt::AlignLeft), {slideMargin, 12});
        m_room.reserve(m_layout.cards.last().box().adjusted(0, 0, 20, 4));
        if (m_slide.step > 0) {
            const TextCard count = m_cards.aside(
                QCoreApplication::translate("Slide", "Step %1 of %2").arg(m_slide.step).arg(m_slide.steps),
                19);
            put(count, {SlideLayout::canvas.width() - slideMargin - count.size().width(), 16});
        }
        putAround(m_cards.sentence(m_slide.caption, 30, captionArea.size(), Qt::AlignHCenter),
                  m_slide.scene.nodes.isEmpty() ? pictureArea.center() : captionArea.center());
        putAround(m_cards.aside(footer, 14), {captionArea.center().x(), footerY});
    }

    void setClients()
    {
        QList<SlideClient> left;
        QList<SlideClient> right;
        for (const SlideClient& client : m_slide.clients) {
            const bool wantsLeft = geometry().centres.value(client.near).x() <= ring().centre.x() + 1;
            const bool isFull = (wantsLeft ? left : right).size() == Slide::mostClients / 2;
            (wantsLeft != isFull ? left : right).append(client);
        }
        setColumn(left, -1);
        setColumn(right, 1);
    }

    // side: -1 is the left one. The room of a card does not depend on its answers, so its neighbours stay
    // put.
    void setColumn(QList<SlideClient> clients, int side)
    {
        constexpr QSizeF room(SlideCards::clientWidth, 172);
        std::ranges::stable_sort(
            clients, {}, [this](const SlideClient& each) { return geometry().centres.value(each.near).y(); });
        QPointF centre =
            ring().centre + QPointF(side * (ring().centre.x() - slideMargin - room.width() / 2),
                                    -room.height() / 2 * static_cast<double>(clients.size() - 1));
        for (const SlideClient& client : std::as_const(clients)) {
            putAround(m_cards.client(client, m_slide, room.height() - 8), centre);
            m_room.reserve(boxAround(centre, room));
            const QPointF edge = centre - QPointF(side * (room.width() / 2 + 8), 0);
            m_clients.insert(client.name, edge);
            centre.ry() += room.height();
        }
    }

    void setHoldings(const ShownNode& node)
    {
        if (m_slide.holdings.value(node.name).isEmpty())
            return;
        const QPointF centre = geometry().centres.value(node.name);
        const TextCard card = m_cards.holdings(node, m_slide);
        QList<LabelSpot> spots = spotsAround({centre, geometry().radius + 8}, card.size(),
                                             centre - ring().centre + QPointF(0, 1), 136);
        for (LabelSpot& spot : spots)
            spot.cost += costOfCardAt(spot.box);
        const std::optional<QRectF> box = place(card, spots);
        m_isWhole = m_isWhole && box;
        if (!box)
            return;
        const QLineF line(centre, nearestIn(box->adjusted(4, 4, -4, -4), centre));
        m_layout.leaders.append(
            {{line.pointAt(geometry().radius / line.length()), line.p2()}, m_palette.node(node.hue)});
    }

    // The inside of the ring and the way to the clients are for arrows.
    double costOfCardAt(const QRectF& box) const
    {
        const QRectF corridor = boxAround(ring().centre, {pictureArea.width(), 220});
        return (Disc{ring().centre, ring().outer + 2}.touches(box) ? 70 : 0) +
               (Disc{ring().centre, ring().inner * 0.6}.touches(box) ? 70 : 0) +
               (corridor.intersects(box) ? 50 : 0);
    }

    // The key matters least, so it gives way.
    void setKey()
    {
        if (!m_slide.key)
            return;
        const QPointF dot = ring().at(turnOf(m_slide.key->position), (ring().inner + ring().outer) / 2);
        const TextCard name = m_cards.tag(m_slide.key->label, m_palette.secondary, m_palette.background);
        if (m_room.place({{boxAround(dot, {12, 12})}}) &&
            place(name, spotsAround({dot, 12}, name.size(), dot - ring().centre, 8)))
            m_layout.keyDot = dot;
    }

    int lanesNeeded(const SlideArrow& arrow) const
    {
        int lanes = 0;
        for (const SlideMessage& message : m_slide.messages) {
            for (const SlideArrow& other : message.arrows)
                lanes += other.from == arrow.from && other.to == arrow.to ? 1 : 0;
        }
        return lanes;
    }

    // Messages keep to their right, each in a lane of its own.
    std::optional<SceneWay> laneFor(const SlideArrow& arrow, const QString& client)
    {
        std::optional<SceneWay> way = geometry().way(arrow.from, arrow.to, m_clients.value(client));
        if (!way)
            return way;
        const int lane = m_lanes[{arrow.from, arrow.to}]++;
        const double offset = geometry().radius * std::min(0.3 + 0.35 * lane, 1.0);
        way->line.translate(way->across() * offset);
        way->bend = way->bend * 1.25 + lane * laneWidth;
        return arrow.kind == Flight::Kind::Missing ? untilLost(*way, geometry().tears) : way;
    }

    // Returns the arrows of each message.
    QList<QList<SlideLayout::Arrow>> setArrows()
    {
        QList<QList<SlideLayout::Arrow>> byMessage;
        for (const SlideMessage& message : m_slide.messages) {
            const bool isNew = m_slide.isLastMessageNew && &message == &m_slide.messages.last();
            QList<SlideLayout::Arrow>& arrows = byMessage.emplaceBack();
            for (const SlideArrow& arrow : message.arrows) {
                const std::optional<SceneWay> way = laneFor(arrow, message.client);
                if (!way)
                    continue;
                arrows.append({.kind = arrow.kind,
                               .way = *way,
                               .colour = arrowColour(arrow.kind, m_palette),
                               .isNew = isNew,
                               .isOutermost = m_lanes.value({arrow.from, arrow.to}) == lanesNeeded(arrow)});
                m_room.reserve(Disc{way->line.p2(), 11});
                avoid(*way, 20);
            }
            m_layout.arrows += arrows;
        }
        return byMessage;
    }

    void labelArrows(const QList<QList<SlideLayout::Arrow>>& byMessage)
    {
        QList<QList<Number>> numbers;
        for (qsizetype i = 0; i < byMessage.size(); ++i)
            numbers.append(setNumbers(byMessage.at(i), i + 1));
        for (const SlideLayout::Arrow& arrow : std::as_const(m_layout.arrows)) {
            for (const QPointF point : pointsAlong(arrow.way))
                m_room.reserve(Disc{point, 2});
        }
        for (qsizetype i = byMessage.size() - 1; i >= 0; --i)
            setWords(m_slide.messages.at(i).words, numbers.at(i));
    }

    // Returns those numbers beside which words cannot be taken for another arrow's.
    QList<Number> setNumbers(const QList<SlideLayout::Arrow>& arrows, qsizetype number)
    {
        QList<Number> places;
        bool isNumbered = arrows.isEmpty();
        for (const SlideLayout::Arrow& arrow : arrows) {
            const TextCard tag = m_cards.tag(QString::number(number), m_palette.background, arrow.colour);
            std::optional<QRectF> box = place(tag, arrow.way.spotsOn(tag.size()));
            if (!box)
                box = place(tag, spotsAround({arrow.way.at(0.5), 2}, tag.size(), arrow.way.across(), 40));
            isNumbered = isNumbered || box;
            if (box && arrow.isOutermost)
                places.append({box->center(), arrow.way.across(), arrow.colour});
        }
        m_isWhole = m_isWhole && isNumbered;
        return places;
    }

    // The words stand at one of the message's numbers. If there is no room, the caption has said them.
    void setWords(const QString& words, const QList<Number>& numbers)
    {
        const TextCard tag = m_cards.tag(words, numbers.value(0).colour, m_palette.background);
        QList<LabelSpot> spots;
        for (const Number& number : numbers) {
            for (const LabelSpot& spot : spotsAround({number.centre, 17}, tag.size(), number.outwards, 16)) {
                const bool isOutwards =
                    QPointF::dotProduct(spot.box.center() - number.centre, number.outwards) > 0;
                if (isOutwards && number.colour == numbers.first().colour)
                    spots.append(spot);
            }
        }
        place(tag, spots);
    }

    const Slide& m_slide;
    const Palette& m_palette;
    const SlideCards m_cards;
    SlideLayout m_layout;
    LabelRoom m_room{pictureArea};
    QHash<QString, QPointF> m_clients;              // where their arrows begin
    QMap<std::pair<QString, QString>, int> m_lanes; // in use, by sender and receiver
    bool m_isWhole = true;
};

} // namespace

SlideLayout SlideLayout::of(const Slide& slide, const QString& footer, const Theme& theme)
{
    SlideLayout layout;
    for (const double scale : {1.0, 0.85, 0.7, 0.55}) {
        SlideSetter setter(slide, theme, scale);
        layout = setter.set(footer);
        if (setter.isWhole())
            break;
    }
    return layout;
}

QTransform SlideLayout::onto(QSizeF area)
{
    const QSizeF shown = canvas.scaled(area, Qt::KeepAspectRatio);
    const double scale = shown.width() / canvas.width();
    return QTransform::fromTranslate((area - shown).width() / 2, (area - shown).height() / 2)
        .scale(scale, scale);
}

} // namespace ringmaster
