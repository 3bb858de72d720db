// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_layout.h"

#include "ui/widgets/scene/client_card.h"
#include "ui/widgets/scene/node_card.h"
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
        , m_scene(slide.sceneWithHoldings())
        , m_theme(theme)
        , m_palette(theme.palette())
        , m_cards(theme, scale)
        , m_room(m_layout.nodes.room = LabelRoom(frame.picture.area))
    {
        m_layout.frame = frame;
    }

    SlideLayout set(const QString& footer)
    {
        setHead();
        setCaption(footer);
        setNodes();
        for (const QLineF& tear : geometry().tears)
            avoid({tear}, 8);
        setClients();
        const QList<QList<SlideLayout::Arrow>> arrows = setArrows();
        setKey();
        setTokens();
        m_layout.nodes.placeCardsAside(m_scene, geometry(), {}, m_theme);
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

    // The seats are the same on all slides of a story. Many nodes stand as they do on the page Live.
    void setNodes()
    {
        constexpr qsizetype mostWithArrowRoom = 6;
        constexpr qsizetype mostSeated = 12;
        constexpr qsizetype mostLines = 8;
        const bool areFew = m_scene.nodes.size() <= mostWithArrowRoom;
        SceneGeometry::Seating seating = m_frame.seating;
        CardFormat& card = seating.card;
        card.scale = m_cards.scaled(card.scale);
        for (const ShownNode& node : m_scene.nodes.mid(0, mostSeated))
            card.lines = std::clamp(linesWanted(node, card.width, m_theme), card.lines, mostLines);
        const QSizeF most = (m_frame.picture.area.size() - card.size()) / 2 - QSizeF(2, 14);
        seating.reach = (areFew ? seating.reach : seating.reach * 1.5).boundedTo(most);
        m_layout.geometry =
            SceneGeometry::of(m_scene, m_frame.picture,
                              m_scene.nodes.size() <= mostSeated ? std::optional(seating) : std::nullopt);
        LabelRoom apart;
        for (const ShownNode& node : m_scene.nodes.mid(0, mostSeated)) {
            const QRectF box = geometry().boxOf(node.name, areFew ? 22 : 0);
            m_isWhole = m_isWhole && m_room.isFree(geometry().boxOf(node.name)) && !apart.touches(box);
            apart.reserve(box);
        }
        m_layout.nodes.placeCards(m_scene, geometry(), m_theme);
    }

    // The room of a card does not depend on its answers, unless one needs more, so its neighbours stay put.
    void setClients()
    {
        constexpr double belowHead = 56;
        const bool isUpright = m_frame.caption.isNull();
        CardFormat format{.width = isUpright                ? 132.0
                                   : m_frame.board.isNull() ? 156.0
                                                            : 138.0,
                          .lines = isUpright ? 2 : 4,
                          .scale = m_cards.scaled(m_frame.seating.card.scale)};
        for (const ShownClient& client : m_slide.clients)
            format.lines = std::max(format.lines, linesWanted(client, format.width, m_theme));
        const double inset = m_frame.board.isNull() ? 8 : 2;
        const QRectF area = m_frame.picture.area.adjusted(inset, belowHead, -inset, 0);
        for (ShownClient client : m_slide.clients) {
            client.isActing = !m_slide.messages.isEmpty() && m_slide.messages.last().client == client.name;
            const auto box = place(clientCard(client, format, m_theme),
                                   clientSpots(client, format.size(), area, geometry()));
            m_isWhole = m_isWhole && box;
            if (box)
                m_layout.clients.insert(client.name, *box);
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
        const int lane = m_lanes[{arrow.from, arrow.to}]++;
        const double aside = std::min(geometry().radius, 44.0) * std::min(0.34 + 0.35 * lane, 1.0);
        std::optional<SceneWay> way =
            geometry().way(arrow.from, arrow.to, m_layout.clients.value(client), aside);
        if (!way || ((arrow.from.isEmpty() || arrow.to.isEmpty()) && !m_layout.clients.contains(client)))
            return std::nullopt;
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
    const ClusterScene m_scene;
    const Theme& m_theme;
    const Palette& m_palette;
    const SlideCards m_cards;
    SlideLayout m_layout;
    LabelRoom& m_room;
    QMap<std::pair<QString, QString>, int> m_lanes; // in use, by sender and receiver
    bool m_isWhole = true;
};

} // namespace

SlideLayout SlideLayout::of(const Slide& slide, const QString& footer, const Theme& theme, SlideShape shape)
{
    const SlideFrame frame = SlideFrame::of(shape, slide.board, slide.scene.nodes.size());
    SlideLayout layout;
    for (const double scale : {1.0, 0.9, 0.8, 0.7, 0.55}) {
        SlideSetter setter(slide, frame, theme, scale);
        layout = setter.set(footer);
        if (setter.isWhole())
            break;
    }
    if (!frame.board.isNull())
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
