// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/board_card.h"

#include "ui/session/words.h"
#include "ui/widgets/slides/board.h"
#include "ui/widgets/slides/slide_cards.h"

#include <QCoreApplication>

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

// Draws a family tree from top to bottom: a card for each version, and an arrow to the version that has
// replaced it.
// The card is wider than `width` only if one clock is.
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

struct BoardText {
    Q_DECLARE_TR_FUNCTIONS(SlideBoard)
};

struct BoardTexts {
    QString title;
    QString note; // below the drawing
};

QString percentOfKeys(double share)
{
    return BoardText::tr("%1 %").arg(qRound(share * 100));
}

BoardTexts textsOf(std::monostate /*none*/)
{
    return {};
}

BoardTexts textsOf(const FamilyTree& family)
{
    QString note =
        family.versions.isEmpty()
            ? BoardText::tr("There is no version yet.")
            : BoardText::tr("Each cell counts the writes through one node that a version includes.");
    if (family.leftOut > 0)
        note += u' ' + BoardText::tr("Earlier versions are left out.");
    return {BoardText::tr("The versions of %1").arg(family.key), note};
}

BoardTexts textsOf(const KeyWalk& walk)
{
    return {BoardText::tr("From %1 to its nodes").arg(walk.key),
            BoardText::tr("The slots run clockwise from 0 at the top to %1, and then begin again.")
                .arg(grouped(lastSlot.value))};
}

BoardTexts textsOf(const RingMoves& moves)
{
    double moved = 0; // the sum of the shares as they are shown
    for (const RingMoves::Giver& giver : moves.givers)
        moved += qRound(giver.share * 100) / 100.0;
    if (moves.givers.isEmpty())
        return {BoardText::tr("What moves"), BoardText::tr("No range has moved yet.")};
    return {
        BoardText::tr("What moves to %1").arg(moves.node),
        BoardText::tr("%1 of the keys move one copy: those in the marked arcs. All other copies stay where "
                      "they are.")
            .arg(percentOfKeys(moved))};
}

BoardTexts textsOf(const TreeComparison& trees)
{
    const QString title =
        BoardText::tr("The hash trees of %1").arg(listed(trees.nodes, BoardText::tr("and")));
    if (trees.levels.isEmpty())
        return {title, BoardText::tr("One of the two nodes does not answer.")};
    if (!trees.levels.first().differs.first())
        return {title, BoardText::tr("The roots are equal, so everything below them is.")};
    if (!trees.levels.last().differs.at(trees.levels.last().onPath))
        return {title, BoardText::tr("Other keys differ, but %1 does not.").arg(trees.key)};
    return {title, BoardText::tr("Only a branch that differs is opened. The path ends at the slot of %1.")
                       .arg(trees.key)};
}

TextCard drawingOf(std::monostate /*none*/, double /*width*/, const SlideCards& /*cards*/)
{
    return TextCard();
}

TextCard drawingOf(const FamilyTree& family, double width, const SlideCards& cards)
{
    return familyCard(family, width, cards);
}

TextCard nodeTag(const QString& node, int hue, const SlideCards& cards)
{
    const Palette& palette = cards.palette();
    return cards.tag(node, palette.text, mixed(palette.node(hue), palette.panel, 0.36));
}

TextCard tokenTable(const KeyWalk& walk, double width, const SlideCards& cards)
{
    const Palette& palette = cards.palette();
    const auto text = [&](const QString& words, FontRole role, const QColor& ink) {
        return cards.text(words, role, ink, width / 2);
    };
    QList<QList<TextCard>> rows;
    for (const KeyWalk::Token& token : walk.tokens) {
        const bool isCopy = walk.stage == KeyWalk::Stage::Nodes && token.copy > 0;
        const FontRole role = isCopy ? FontRole::Strong : FontRole::Body;
        rows.append(
            {text(grouped(token.slot.value), role, palette.text), nodeTag(token.node, token.hue, cards)});
        if (walk.stage == KeyWalk::Stage::Nodes)
            rows.last().append(text(token.remark, role, isCopy ? palette.text : palette.secondary));
    }
    rows.insert(walk.tokensBeforeKey, {text(grouped(walk.slot.value), FontRole::Strong, palette.accentText),
                                       TextCard(), text(walk.key, FontRole::Strong, palette.accentText)});
    rows.prepend({text(BoardText::tr("token at"), FontRole::Body, palette.secondary),
                  text(BoardText::tr("node"), FontRole::Body, palette.secondary)});
    return TextCard::grid(rows, {cards.scaled(20), cards.scaled(3)});
}

QStringList hashLines(const KeyWalk& walk)
{
    constexpr qsizetype slotDigits = 4;
    if (walk.digest.isEmpty())
        return {BoardText::tr("%1 is in slot %2.").arg(walk.key, grouped(walk.slot.value))};
    return {BoardText::tr("MD5(%1) = %2 %3…")
                .arg(walk.key, walk.digest.left(slotDigits), walk.digest.mid(slotDigits, 2 * slotDigits)),
            BoardText::tr("hex %1 = slot %2").arg(walk.digest.left(slotDigits), grouped(walk.slot.value))};
}

TextCard drawingOf(const KeyWalk& walk, double width, const SlideCards& cards)
{
    const TextCard hash =
        cards.text(hashLines(walk).join(QChar::LineSeparator), FontRole::Strong, cards.palette().text, width);
    if (walk.stage == KeyWalk::Stage::Hash)
        return hash;
    const TextCard table = tokenTable(walk, width, cards);
    const TextCard beside = TextCard::row({hash, table}, cards.scaled(28), Qt::AlignTop);
    return beside.size().width() <= width ? beside : TextCard::column({hash, table}, cards.scaled(10));
}

TextCard drawingOf(const RingMoves& moves, double width, const SlideCards& cards)
{
    const Palette& palette = cards.palette();
    QList<QList<TextCard>> rows;
    for (const RingMoves::Giver& giver : moves.givers) {
        TextCard bar;
        bar.setGround({palette.node(moves.hue), Qt::NoPen, 3});
        bar.growTo({giver.share * width / 2, cards.scaled(18)});
        const QString words = BoardText::tr("hands over %1").arg(percentOfKeys(giver.share));
        rows.append({nodeTag(giver.node, giver.hue, cards),
                     cards.text(words, FontRole::Body, palette.text, width), bar});
    }
    return TextCard::grid(rows, {cards.scaled(12), cards.scaled(12)});
}

TextCard branchCell(bool differs, double side, const SlideCards& cards)
{
    const Palette& palette = cards.palette();
    TextCard cell;
    cell.setGround({differs ? mixed(palette.warning, palette.panel, 0.3) : palette.background,
                    differs ? QPen(palette.warning, 2) : QPen(palette.hairline, 1), 4});
    cell.growTo({side, side});
    const TextStyle type =
        cards.style(FontRole::Strong, side * 0.7, differs ? palette.text : palette.secondary);
    cell.addAround(TextCard::line(differs ? QChar(0x2260) : QChar(u'='), type), cell.box().center());
    return cell;
}

TextCard drawingOf(const TreeComparison& trees, double width, const SlideCards& cards)
{
    const QColor faint = cards.palette().secondary;
    TextCard tree;
    QPointF parent;
    qint64 slotsBelow = slotCount;
    for (const TreeComparison::Level& level : trees.levels) {
        const auto branches = static_cast<double>(level.differs.size());
        const double pitch = std::min(width / branches, cards.scaled(36));
        const double left = (width - pitch * branches) / 2;
        const double top = tree.size().height() + (parent.isNull() ? 0 : cards.scaled(22));
        slotsBelow /= level.differs.size();
        const QString words = parent.isNull() ? BoardText::tr("one hash of all keys that both replicate")
                              : slotsBelow == 1
                                  ? BoardText::tr("a hash for each slot")
                                  : BoardText::tr("a hash for each %1 slots").arg(grouped(slotsBelow));
        TextCard label = TextCard::line(words, cards.style(FontRole::Body, cards.scaled(15), faint));
        const double x = left + pitch * (level.onPath + 0.5);
        const double labelX = parent.isNull() ? (width - label.size().width()) / 2
                              : x < width / 2 ? width - label.size().width()
                                              : 0;
        tree.add(label, {labelX, parent.isNull() ? 0 : top + pitch});
        const double y = parent.isNull() ? tree.size().height() + 2 : top;
        for (qsizetype at = 0; at < level.differs.size(); ++at)
            tree.add(branchCell(level.differs.at(at), pitch - 3, cards),
                     {left + pitch * static_cast<double>(at), y});
        if (!parent.isNull()) {
            QPainterPath fork(parent);
            fork.lineTo(parent.x(), top - 6);
            fork.moveTo(left, top - 6);
            fork.lineTo(left + pitch * branches - 3, top - 6);
            tree.addStroke(fork, QPen(faint, 1.5));
        }
        parent = {x - 1.5, y + pitch - 2};
        if (!level.differs.at(level.onPath))
            break;
    }
    return tree;
}

} // namespace

TextCard boardCard(const SlideBoard& board, QSizeF size, const Theme& theme)
{
    constexpr QSizeF padding(20, 16);
    constexpr int leastPercent = 30;
    const QSizeF room = size - 2 * padding;
    const Palette& palette = theme.palette();
    const BoardTexts texts = std::visit([](const auto& each) { return textsOf(each); }, board);
    const SlideCards frame(theme, 0.84);
    const TextCard title = frame.sentence({texts.title}, 22, {room.width(), 60}, Qt::AlignLeft);
    const TextCard note = frame.text(texts.note, FontRole::Body, palette.secondary, room.width());
    const double top = title.size().height() + 12;
    TextCard drawing;
    for (int percent = 115; percent >= leastPercent; percent -= 5) {
        const SlideCards cards(theme, percent / 100.0);
        drawing = std::visit([&](const auto& each) { return drawingOf(each, room.width(), cards); }, board);
        if (drawing.size().width() <= room.width() + 1 &&
            top + drawing.size().height() + 8 + note.size().height() <= room.height())
            break;
    }
    TextCard card(padding);
    card.setGround({palette.panel, QPen(palette.hairline, 1), 12});
    card.add(title, {0, 0});
    card.add(drawing, {0, top});
    card.add(note, {0, room.height() - note.size().height()});
    card.growTo(room);
    return card;
}

QString boardWords(const SlideBoard& board)
{
    const BoardTexts texts = std::visit([](const auto& each) { return textsOf(each); }, board);
    if (texts.title.isEmpty())
        return {};
    QStringList words{texts.title + u'.'};
    if (const auto* family = std::get_if<FamilyTree>(&board)) {
        for (const FamilyTree::Version& version : family->versions)
            words.append(
                (version.isReplaced ? BoardText::tr("%1 (%2), replaced.") : QStringLiteral("%1 (%2)."))
                    .arg(version.value, spokenClock(version.clock)));
    } else if (const auto* walk = std::get_if<KeyWalk>(&board)) {
        words.append(hashLines(*walk).join(QStringLiteral("; ")) + u'.');
        for (const KeyWalk::Token& token :
             walk->stage == KeyWalk::Stage::Hash ? QList<KeyWalk::Token>() : walk->tokens)
            words.append(BoardText::tr("A token of %1 at %2 %3")
                             .arg(token.node, grouped(token.slot.value),
                                  walk->stage == KeyWalk::Stage::Nodes ? token.remark : QString())
                             .trimmed() +
                         u'.');
    } else if (const auto* moves = std::get_if<RingMoves>(&board)) {
        for (const RingMoves::Giver& giver : moves->givers)
            words.append(BoardText::tr("%1 hands over %2.").arg(giver.node, percentOfKeys(giver.share)));
    }
    return (words << texts.note).join(u' ');
}

} // namespace ringmaster
