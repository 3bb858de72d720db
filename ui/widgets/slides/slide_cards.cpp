// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/slides/slide_cards.h"

#include "ui/widgets/ring/ring_words.h"

namespace ringmaster {
namespace {

constexpr int smallestType = 6;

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

TextCard SlideCards::tag(const QString& text, const QColor& ink, const QColor& fill) const
{
    TextCard card(QSizeF(7, 1) * m_scale);
    card.setGround({fill, Qt::NoPen, 12 * m_scale});
    card.addBelow(text, style(FontRole::Strong, 18 * m_scale, ink), 250 * m_scale);
    return card;
}

} // namespace ringmaster
