// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_layout.h"

#include "ui/widgets/slides/board_card.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ringmaster {
namespace {

constexpr double laneWidth = 26;
constexpr int bandPoints = 150;

QString quorumsOn(const Slide& slide)
{
    return slide.replicas == 0 ? QString()
                               : QStringLiteral("N %1 · R %2 · W %3")
                                     .arg(slide.replicas)
                                     .arg(slide.readQuorum)
                                     .arg(slide.writeQuorum);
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
    SlideSetter(const Slide& slide, const SlideFrame& frame, const Theme& theme, double scale)
        : m_slide(slide)
        , m_frame(frame)
        , m_palette(theme.palette())
        , m_cards(theme, scale)
        , m_room(frame.picture.area)
    {
        m_layout.frame = frame;
        m_layout.geometry = SceneGeometry::of(slide.scene, frame.picture, SceneGeometry::Viewer::InHall);
    }

    SlideLayout set(const QString& footer)
    {
        setHead();
        setCaption(footer);
        for (const QPointF centre : std::as_const(geometry().centres))
            m_room.reserve(Disc{centre, geometry().radius + 5});
        for (const QLineF& tear : geometry().tears)
            avoid({tear}, 8);
        setClients();
        const QList<QList<SlideLayout::Arrow>> arrows = setArrows();
        // Unless the board is about its place, the key matters least, and gives way.
        const bool isAboutKey = std::holds_alternative<KeyWalk>(m_slide.board);
        if (isAboutKey)
            setKey();
        setTokens();
        for (const ShownNode& node : m_slide.scene.nodes)
            setHoldings(node);
        if (!isAboutKey)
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

    void setHead()
    {
        const bool isUpright = m_frame.caption.isNull();
        const QString step =
            QCoreApplication::translate("Slide", "Step %1 of %2").arg(m_slide.step).arg(m_slide.steps);
        QList<TextCard> facts{m_cards.aside(quorumsOn(m_slide), 19)};
        if (m_slide.step > 0)
            facts.append(m_cards.aside(step, 19));
        const TextCard corner = isUpright ? TextCard::column(facts, 0) : TextCard::row(facts, 28);
        put(corner,
            {m_frame.canvas.width() - m_frame.margin - corner.size().width(), isUpright ? 8.0 : 16.0});
        put(m_cards.sentence({m_slide.title}, 24, {420, isUpright ? 48.0 : 60.0}, Qt::AlignLeft),
            {m_frame.margin, 12});
        m_room.reserve(m_layout.cards.last().box().adjusted(0, 0, 20, 4));
    }

    void setCaption(const QString& footer)
    {
        const QRectF& area = m_frame.caption;
        if (area.isNull())
            return;
        putAround(m_slide.isQuestion ? m_cards.question(m_slide.caption, area.size())
                                     : m_cards.sentence(m_slide.caption, 30, area.size(), Qt::AlignHCenter),
                  m_slide.scene.nodes.isEmpty() ? m_frame.picture.area.center() : area.center());
        putAround(m_cards.aside(footer, 14), {area.center().x(), m_frame.footerY});
    }

    void setClients()
    {
        if (m_frame.clients == SlideFrame::Clients::Above)
            return setClientRow();
        if (m_frame.clients == SlideFrame::Clients::AtLeft)
            return setColumn(m_slide.clients, -1);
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

    // The room of a card does not depend on its answers, so its neighbours stay put.
    void setClient(const SlideClient& client, QPointF centre, QPointF towardsRing)
    {
        const QSizeF room = m_frame.clientRoom;
        putAround(m_cards.client(client, m_slide, room - QSizeF(0, 8)), centre);
        m_room.reserve(boxAround(centre, room));
        m_clients.insert(client.name, centre + QPointF(towardsRing.x() * (room.width() / 2 + 8),
                                                       towardsRing.y() * room.height() / 2));
    }

    // side: -1 is the left one.
    void setColumn(QList<SlideClient> clients, int side)
    {
        const QSizeF room = m_frame.clientRoom;
        std::ranges::stable_sort(
            clients, {}, [this](const SlideClient& each) { return geometry().centres.value(each.near).y(); });
        const double x = m_frame.margin + room.width() / 2;
        QPointF centre(side < 0 ? x : m_frame.canvas.width() - x,
                       ring().centre.y() - room.height() / 2 * static_cast<double>(clients.size() - 1));
        for (const SlideClient& client : std::as_const(clients)) {
            setClient(client, centre, QPointF(-side, 0));
            centre.ry() += room.height();
        }
    }

    void setClientRow()
    {
        constexpr double top = 62;
        const double pitch = m_frame.clientRoom.width() + 6;
        QPointF centre(ring().centre.x() - pitch / 2 * static_cast<double>(m_slide.clients.size() - 1),
                       top + m_frame.clientRoom.height() / 2);
        for (const SlideClient& client : m_slide.clients) {
            setClient(client, centre, {0, 1});
            centre.rx() += pitch;
        }
    }

    // Names the owner beside each token of the board, and slot 0 with the direction.
    void setTokens()
    {
        const auto* walk = std::get_if<KeyWalk>(&m_slide.board);
        if (walk == nullptr)
            return;
        const auto label = [this](const TextCard& card, double turn) {
            const QPointF at = ring().at(turn, ring().outer + 6);
            place(card, spotsAround({at, 2}, card.size(), at - ring().centre, 12));
        };
        const bool areAllListed = walk->tokens.size() == m_slide.scene.ring.spans.size();
        for (const KeyWalk::Token& token : walk->tokens) {
            if (walk->stage != KeyWalk::Stage::Hash && areAllListed)
                label(m_cards.tag(token.node, m_palette.text,
                                  mixed(m_palette.node(token.hue), m_palette.panel, 0.36)),
                      (token.slot.value + 1.0) / slotCount);
        }
        label(m_cards.aside(QStringLiteral("0 →"), 17), 0);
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
        const QSizeF area = m_frame.picture.area.size() * 2;
        const bool areAbove = m_frame.clients == SlideFrame::Clients::Above;
        const QRectF corridor =
            areAbove ? QRectF(ring().centre - QPointF(110, area.height()), QSizeF(220, area.height()))
                     : boxAround(ring().centre, {area.width(), ring().outer * 0.74});
        return (Disc{ring().centre, ring().outer + 2}.touches(box) ? 70 : 0) +
               (Disc{ring().centre, ring().inner * 0.6}.touches(box) ? 70 : 0) +
               (corridor.intersects(box) ? 50 : 0);
    }

    void setKey()
    {
        if (!m_slide.key)
            return;
        const QPointF dot = ring().at(turnOf(m_slide.key->position), (ring().inner + ring().outer) / 2);
        const TextCard name = m_cards.tag(m_slide.key->label, m_palette.secondary, m_palette.background);
        if (m_room.place({{boxAround(dot, {12, 12})}}) &&
            place(name, spotsAround({dot, 12}, name.size(), dot - ring().centre, 40)))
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
    const SlideFrame& m_frame;
    const Palette& m_palette;
    const SlideCards m_cards;
    SlideLayout m_layout;
    LabelRoom m_room;
    QHash<QString, QPointF> m_clients;              // where their arrows begin
    QMap<std::pair<QString, QString>, int> m_lanes; // in use, by sender and receiver
    bool m_isWhole = true;
};

} // namespace

SlideLayout SlideLayout::of(const Slide& slide, const QString& footer, const Theme& theme, SlideShape shape)
{
    const bool hasBoard = !std::holds_alternative<std::monostate>(slide.board);
    const SlideFrame frame = SlideFrame::of(shape, hasBoard, slide.clients.size());
    SlideLayout layout;
    for (const double scale : {1.0, 0.85, 0.7, 0.55}) {
        SlideSetter setter(slide, frame, theme, scale);
        layout = setter.set(footer);
        if (setter.isWhole())
            break;
    }
    if (hasBoard)
        layout.cards.emplaceBack(boardCard(slide.board, frame.board.size(), theme))
            .moveTo(frame.board.topLeft());
    return layout;
}

QTransform SlideLayout::onto(QSizeF area, QSizeF from)
{
    const QSizeF shown = from.scaled(area, Qt::KeepAspectRatio);
    const double scale = shown.width() / from.width();
    return QTransform::fromTranslate((area - shown).width() / 2, (area - shown).height() / 2)
        .scale(scale, scale);
}

} // namespace ringmaster
