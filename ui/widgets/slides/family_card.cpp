// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/family_card.h"

#include <algorithm>

namespace ringmaster {
namespace {

TextCard familyMember(const FamilyTree::Version& version, double mostWidth, const SlideCards& cards)
{
    const Palette& palette = cards.palette();
    const QSizeF padding(cards.scaled(10), cards.scaled(6));
    const double inside = mostWidth - 2 * padding.width();
    const TextCard clock = cards.clockPen(28).stack({version.clock});
    const QColor ink = version.isReplaced ? palette.secondary : palette.text;
    const TextCard value =
        cards.text(version.value, FontRole::Strong, ink, std::max(inside, clock.size().width()));
    const TextCard beside = TextCard::row({value, clock}, cards.scaled(12), Qt::AlignBottom);
    const QString ahead = aheadWords(version.clock);
    const QPen frame = version.isReplaced ? QPen(palette.faint, 1)
                                          : QPen(ahead.isEmpty() ? palette.text : palette.warning, 2);
    QList<TextCard> lines = beside.size().width() <= inside ? QList{beside} : QList{value, clock};
    if (!ahead.isEmpty())
        lines.append(
            cards.text(ahead, FontRole::Body, palette.warningText, std::max(inside, clock.size().width())));
    TextCard card(padding);
    card.setGround({palette.background, frame, 8});
    card.add(TextCard::column(lines, cards.scaled(2), Qt::AlignHCenter), {0, 0});
    return card;
}

// A generation of more than three that is too wide continues in further rows.
QList<QList<qsizetype>> familyRows(const FamilyTree& family, double width, const SlideCards& cards)
{
    QMap<int, QList<qsizetype>> generations;
    for (qsizetype at = 0; at < family.versions.size(); ++at)
        generations[family.versions.at(at).generation].append(at);
    const ShownClock clock = family.versions.value(0).clock;
    const double least =
        std::max(cards.clockPen(28).cells(clock).size().width(), cards.scaled(90)) + cards.scaled(32);
    const auto inRow = std::max<qsizetype>(3, static_cast<qsizetype>((width + cards.scaled(12)) / least));
    QList<QList<qsizetype>> rows;
    for (const QList<qsizetype>& members : std::as_const(generations)) {
        for (qsizetype from = 0; from < members.size(); from += inRow)
            rows.append(members.mid(from, inRow));
    }
    return rows;
}

QPainterPath descentArrow(const QRectF& parent, const QRectF& child, double head)
{
    const double apart = child.center().x() - parent.center().x();
    const double lean = std::clamp(apart / 4, -parent.width() / 4, parent.width() / 4);
    const QLineF back(QPointF(child.center().x() - lean, child.top() - 3),
                      QPointF(parent.center().x() + lean, parent.bottom() + 2));
    QPainterPath path(back.p2());
    path.lineTo(back.p1());
    for (const double turn : {-28, 28}) {
        path.moveTo(back.p1());
        path.lineTo(back.p1() + QLineF::fromPolar(head, back.angle() + turn).p2());
    }
    return path;
}

} // namespace

TextCard familyCard(const FamilyTree& family, double width, const SlideCards& cards)
{
    const double gap = cards.scaled(12);
    TextCard tree;
    tree.growTo({width, 0});
    QList<QRectF> boxes(family.versions.size());
    double top = 0;
    for (const QList<qsizetype>& members : familyRows(family, width, cards)) {
        const auto count = static_cast<double>(members.size());
        const double each = (width - gap * (count - 1)) / count;
        double left = 0;
        for (const qsizetype at : members) {
            const TextCard card = familyMember(family.versions.at(at), each, cards);
            const double room = std::max(each, card.size().width());
            boxes[at] = {QPointF(left + (room - card.size().width()) / 2, top), card.size()};
            tree.add(card, boxes.at(at).topLeft());
            left += room + gap;
        }
        top = tree.size().height() + cards.scaled(30);
    }
    for (qsizetype at = 0; at < family.versions.size(); ++at) {
        for (const int parent : family.versions.at(at).parents)
            tree.addStroke(descentArrow(boxes.at(parent), boxes.at(at), cards.scaled(10)),
                           QPen(cards.palette().secondary, 2, Qt::SolidLine, Qt::RoundCap));
    }
    return tree;
}

} // namespace ringmaster
