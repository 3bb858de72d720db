// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_cards.h"

#include "ui/widgets/ring/ring_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int smallestType = 6;
constexpr qsizetype mostSiblingsOnCard = 3;

// Uses the least width that needs no further line, so that the last line is not one word.
TextCard evenlyWrapped(const QString& text, const TextStyle& type, double mostWidth)
{
    constexpr double stride = 40;
    TextCard card;
    card.addBelow(text, type, mostWidth);
    while (card.size().width() > mostWidth / 2) {
        TextCard narrower;
        narrower.addBelow(text, type, card.size().width() - stride);
        if (narrower.size().height() > card.size().height() || narrower.size() == card.size())
            break;
        card = narrower;
    }
    return card;
}

} // namespace

TextStyle SlideCards::style(FontRole role, double pixels, const QColor& colour) const
{
    QFont font = m_theme.font(role);
    font.setPixelSize(qRound(pixels));
    font.setHintingPreference(QFont::PreferNoHinting); // so that a line has the same width at every scale
    return {font, colour};
}

QColor SlideCards::inkOf(Health tone) const
{
    return tone == Health::Unknown ? m_theme.palette().text : toneColour(tone, m_theme.palette());
}

TextCard SlideCards::sentence(const RingLine& line, int mostPixels, QSizeF room,
                              Qt::Alignment alignment) const
{
    for (int pixels = mostPixels;; pixels -= 2) {
        TextStyle type = style(FontRole::Strong, pixels, inkOf(line.tone));
        type.alignment = alignment;
        const TextCard card = evenlyWrapped(line.text, type, room.width());
        if (card.size().height() <= room.height() || pixels <= smallestType)
            return card;
    }
}

TextCard SlideCards::aside(const QString& text, int pixels) const
{
    return TextCard::line(text, style(FontRole::Body, pixels, m_theme.palette().secondary));
}

TextCard SlideCards::question(const RingLine& line, QSizeF room) const
{
    constexpr QSizeF padding(20, 3);
    TextCard card(padding);
    card.setGround({Qt::NoBrush, QPen(palette().accent, 2, Qt::DashLine), 10});
    card.add(sentence(line, 30, room - 2 * padding, Qt::AlignHCenter), {0, 0});
    return card;
}

TextCard SlideCards::text(const QString& words, FontRole role, const QColor& ink, double mostWidth) const
{
    TextCard card;
    card.addBelow(words, style(role, scaled(19), ink), mostWidth);
    return card;
}

// The oldest answers give way before the type gets small.
TextCard SlideCards::client(const SlideClient& client, const Slide& slide, QSizeF room) const
{
    constexpr QSizeF padding(14, 10);
    constexpr int leastWithOldAnswers = 16;
    const double width = room.width() - 2 * padding.width();
    QList<RingLine> answers = client.told;
    const Palette& palette = m_theme.palette();
    const bool isAsking = !slide.messages.isEmpty() && slide.messages.last().client == client.name;
    for (int pixels = 19;; --pixels) {
        TextCard card(padding);
        card.setGround({palette.panel, isAsking ? QPen(palette.text, 2) : QPen(palette.faint, 1), 10});
        card.growTo({width, 0});
        card.addBelow(client.name, style(FontRole::Strong, pixels * 1.3, palette.text), width);
        for (const RingLine& answer : std::as_const(answers)) {
            const TextStyle type = style(FontRole::Body, pixels, inkOf(answer.tone));
            const QPointF at(pixels * 1.2, card.contentSize().height() + 4);
            const QStringView sign = answer.tone == Health::Good  ? u"✓"
                                     : answer.tone == Health::Bad ? u"✕"
                                                                  : u"?";
            card.add(sign.toString(), type, {0, at.y()}, width);
            card.add(answer.text, type, at, width - at.x());
        }
        if (card.size().height() <= room.height() || pixels <= smallestType)
            return card;
        if (pixels == leastWithOldAnswers && answers.size() > 1) {
            answers.removeFirst();
            pixels = 20;
        }
    }
}

TextCard SlideCards::heldValues(const HeldRow& row, const Slide& slide, const QColor& ink) const
{
    const ClockPen pen = clockPen(24);
    const ShownClock first = slide.clocks.value(row.versions.value(0));
    const double width = scaled(first.isEmpty() ? 220 : 160);
    QList<QList<TextCard>> lines;
    if (!first.isEmpty())
        lines.append({text(row.name, FontRole::Body, palette().secondary, width), pen.heads(first)});
    else if (row.values.size() > 1)
        lines.append({text(QCoreApplication::translate("Slide", "%1 siblings").arg(row.values.size()),
                           FontRole::Strong, palette().warningText, width)});
    for (qsizetype at = 0; at < std::min(row.values.size(), mostSiblingsOnCard); ++at) {
        const QString bullet = row.values.size() > 1 && first.isEmpty() ? QStringLiteral("• ") : QString();
        lines.append({text(bullet + row.values.at(at), FontRole::Strong, ink, width)});
        if (!first.isEmpty())
            lines.last().append(pen.cells(slide.clocks.value(row.versions.value(at))));
    }
    if (!first.isEmpty() && row.values.size() > mostSiblingsOnCard)
        lines.append({text(
            QCoreApplication::translate("Slide", "and %1 more").arg(row.values.size() - mostSiblingsOnCard),
            FontRole::Body, palette().warningText, width)});
    return TextCard::grid(lines, {scaled(10), first.isEmpty() ? 0 : scaled(3)});
}

// A key's name stands beside its value. With clocks, it stands above the values, beside the names of the
// cells.
TextCard SlideCards::holdings(const ShownNode& node, const Slide& slide) const
{
    QList<TextCard> rows;
    for (const HeldRow& row : slide.holdings.value(node.name)) {
        const bool isDim = (!node.isRunning() || row.name.isEmpty()) && row.tone == Health::Unknown;
        const TextCard values = heldValues(row, slide, isDim ? palette().secondary : inkOf(row.tone));
        const TextCard name = text(row.name, FontRole::Body, palette().secondary, scaled(220));
        if (row.name.isEmpty() || slide.clocks.contains(row.versions.value(0)))
            rows.append(values);
        else if (name.size().width() + values.size().width() > scaled(280))
            rows.append(TextCard::column({name, values}, 0));
        else
            rows.append(TextCard::row({name, values}, scaled(12), Qt::AlignTop));
    }
    const QColor hue = palette().node(node.hue);
    const bool isChanged = slide.changed.contains(node.name);
    TextCard card(QSizeF(12, 7) * m_scale);
    card.setGround(
        {isChanged ? mixed(hue, palette().panel, 0.12) : palette().panel, QPen(hue, isChanged ? 3 : 1), 8});
    card.add(TextCard::column(rows, scaled(2)), {0, 0});
    return card;
}

TextCard SlideCards::tag(const QString& text, const QColor& ink, const QColor& fill) const
{
    TextCard card(QSizeF(7, 1) * m_scale);
    card.setGround({fill, Qt::NoPen, 12 * m_scale});
    card.addBelow(text, style(FontRole::Strong, 18 * m_scale, ink), 250 * m_scale);
    return card;
}

} // namespace ringmaster
