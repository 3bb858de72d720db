// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_cards.h"

#include "ui/widgets/ring/ring_words.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int smallestType = 6;
constexpr qsizetype mostSiblingsOnCard = 3;
constexpr double unwrapped = 10'000;

QStringList linesOnCard(const HeldRow& held)
{
    if (held.values.size() <= 1)
        return held.values;
    QStringList lines;
    for (const QString& value : held.values.mid(0, mostSiblingsOnCard))
        lines.append(QStringLiteral("• ") + value);
    return lines;
}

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
    TextCard card;
    card.addBelow(text, style(FontRole::Body, pixels, m_theme.palette().secondary), unwrapped);
    return card;
}

TextCard SlideCards::client(const SlideClient& client, const Slide& slide, double mostHeight) const
{
    constexpr QSizeF padding(14, 12);
    constexpr double width = clientWidth - 2 * padding.width();
    const Palette& palette = m_theme.palette();
    const bool isAsking = !slide.messages.isEmpty() && slide.messages.last().client == client.name;
    for (int pixels = 19;; --pixels) {
        TextCard card(padding);
        card.setGround({palette.panel, isAsking ? QPen(palette.text, 2) : QPen(palette.faint, 1), 10});
        card.growTo({width, 0});
        card.addBelow(client.name, style(FontRole::Strong, pixels * 1.3, palette.text), width);
        for (const RingLine& answer : client.told) {
            const TextStyle type = style(FontRole::Body, pixels, inkOf(answer.tone));
            const QPointF at(pixels * 1.2, card.contentSize().height() + 4);
            const QStringView sign = answer.tone == Health::Good  ? u"✓"
                                     : answer.tone == Health::Bad ? u"✕"
                                                                  : u"?";
            card.add(sign.toString(), type, {0, at.y()}, width);
            card.add(answer.text, type, at, width - at.x());
        }
        if (card.size().height() <= mostHeight || pixels <= smallestType)
            return card;
    }
}

TextCard SlideCards::holdings(const ShownNode& node, const Slide& slide) const
{
    const Palette& palette = m_theme.palette();
    const QList<HeldRow> rows = slide.holdings.value(node.name);
    const QColor hue = palette.node(node.hue);
    const TextStyle nameType = style(FontRole::Body, 19 * m_scale, palette.secondary);
    const double column = 220 * m_scale;
    double indent = 0;
    for (const HeldRow& row : rows)
        indent = std::max(indent, QFontMetricsF(nameType.font).horizontalAdvance(row.name) + 12 * m_scale);
    const bool areNamesAbove = indent > column / 3;
    TextCard card(QSizeF(12, 7) * m_scale);
    const bool isChanged = slide.changed.contains(node.name);
    card.setGround(
        {isChanged ? mixed(hue, palette.panel, 0.12) : palette.panel, QPen(hue, isChanged ? 3 : 1), 8});
    for (const HeldRow& row : rows) {
        QPointF at(0, card.contentSize().height());
        const bool isDim = (!node.isRunning() || row.name.isEmpty()) && row.tone == Health::Unknown;
        if (!row.name.isEmpty()) {
            card.add(row.name, nameType, at, column);
            at = areNamesAbove ? QPointF(0, card.contentSize().height()) : QPointF(indent, at.y());
        }
        const bool hasSiblings = row.values.size() > 1;
        if (hasSiblings)
            card.add(QCoreApplication::translate("Slide", "%1 versions").arg(row.values.size()),
                     style(FontRole::Strong, 19 * m_scale, palette.warningText), at, column);
        card.add(linesOnCard(row).join(QChar::LineSeparator),
                 style(FontRole::Strong, 19 * m_scale, isDim ? palette.secondary : inkOf(row.tone)),
                 hasSiblings ? QPointF(at.x(), card.contentSize().height()) : at, column);
    }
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
