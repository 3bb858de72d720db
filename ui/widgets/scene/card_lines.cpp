// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/card_lines.h"

#include "ui/widgets/ring/ring_words.h"
#include "ui/widgets/scene/scene_geometry.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace ringmaster {

TextStyle CardLines::style(FontRole role, const QColor& ink, int pixels) const
{
    QFont font = m_theme.font(role);
    font.setPixelSize(pixels);
    font.setHintingPreference(QFont::PreferNoHinting); // so that a line has the same width at every scale
    return {.font = font, .colour = ink};
}

TextStyle CardLines::styleOf(const RingLine& words) const
{
    return style(words.tone == Health::Unknown ? FontRole::Secondary : FontRole::Strong,
                 toneColour(words.tone, m_theme.palette()), 11);
}

TextCard CardLines::shortened(const QString& text, const TextStyle& type, double width,
                              Qt::TextElideMode mode)
{
    return TextCard::line(QFontMetricsF(type.font).elidedText(text, mode, width), type);
}

qsizetype CardLines::linesIn(const TextCard& part)
{
    return static_cast<qsizetype>(std::ceil(part.size().height() / CardFormat::lineHeight - 0.2));
}

TextCard CardLines::asLines(const TextCard& part)
{
    TextCard room;
    room.growTo({0, static_cast<double>(linesIn(part)) * CardFormat::lineHeight});
    return TextCard::row({room, part}, 0);
}

bool CardLines::fits(const RingLine& words) const
{
    return QFontMetricsF(styleOf(words).font).horizontalAdvance(words.text) <= m_width;
}

TextCard CardLines::remark(const RingLine& words) const
{
    return asLines(shortened(words.text, styleOf(words), m_width));
}

// Zeros are left out. A clock that is too long keeps the entries that are ahead, as far as they fit.
TextCard CardLines::entriesOf(ShownClock clock, double width) const
{
    const Palette& palette = m_theme.palette();
    clock.removeIf([](const ClockCell& cell) { return cell.count == 0; });
    QList<TextCard> entries;
    for (const ClockCell& cell : std::as_const(clock)) {
        const QColor hue = cell.hue ? palette.node(cell.hue.value_or(0)) : palette.faint;
        TextCard& entry = entries.emplaceBack(QSizeF(3, 0));
        entry.setGround({.fill = mixed(hue, palette.panel, 0.36),
                         .frame = cell.isAhead ? QPen(palette.text, 1) : QPen(Qt::NoPen),
                         .corner = 3});
        entry.add(TextCard::line(cell.head + u':' + cell.text, style(FontRole::Strong, palette.text, 10)),
                  {0, 0});
    }
    TextCard row = TextCard::row(entries, 2);
    while (row.size().width() > width && !clock.isEmpty()) {
        const qsizetype spare = std::ranges::min_element(clock, {}, &ClockCell::isAhead) - clock.begin();
        clock.removeAt(spare);
        entries.removeAt(spare);
        row = TextCard::row(entries + QList<TextCard>{TextCard::line(QChar(0x2026), styleOf({}))}, 2);
    }
    return row;
}

// The clock stands at the end of the last line, or else below it.
TextCard CardLines::withClock(TextCard words, const TextCard& clock) const
{
    if (clock.size().isEmpty())
        return asLines(words);
    if (words.size().width() + spacing + clock.size().width() > m_width + spacing / 2)
        return TextCard::column({asLines(words), asLines(clock)}, 0);
    words.growTo({m_width - clock.size().width(), 0});
    return asLines(TextCard::row({words, clock}, 0));
}

TextCard CardLines::version(const ShownCopy& copy, Detail detail) const
{
    constexpr double leastForValue = 28;
    const TextStyle type = style(FontRole::Strong, m_theme.palette().text);
    const TextStyle ofKey = style(FontRole::Secondary, m_theme.palette().secondary);
    const auto named = [&](double width) {
        if (copy.key.isEmpty())
            return shortened(copy.value, type, width);
        const TextCard key = shortened(copy.key, ofKey, 0.45 * width);
        return TextCard::row({key, shortened(copy.value, type, width - key.size().width() - spacing)},
                             spacing);
    };
    TextCard clock = entriesOf(copy.clock, m_width);
    if (detail == Detail::OneLine && !clock.size().isEmpty()) {
        clock =
            entriesOf(copy.clock, m_width - spacing - std::min(named(m_width).size().width(), leastForValue));
        return withClock(named(m_width - spacing - clock.size().width() + 1), clock);
    }
    if (detail != Detail::Whole)
        return withClock(named(m_width), clock);
    TextCard value;
    value.add(copy.value, type, {0, 0}, m_width);
    if (copy.key.isEmpty())
        return withClock(value, clock);
    const TextCard key = shortened(copy.key, ofKey, m_width);
    if (linesIn(value) <= 1 && key.size().width() + spacing + value.size().width() <= m_width)
        return withClock(TextCard::row({key, value}, spacing), clock);
    return TextCard::column({asLines(key), withClock(value, clock)}, 0);
}

TextCard CardLines::versions(const QList<ShownCopy>& copies, qsizetype room) const
{
    const auto column = [this](const QList<ShownCopy>& shown, Detail detail) {
        QList<TextCard> parts;
        for (const ShownCopy& copy : shown)
            parts.append(version(copy, detail));
        return TextCard::column(parts, 0);
    };
    if (copies.size() <= room) {
        for (const Detail detail : {Detail::Whole, Detail::ClockBelow}) {
            if (const TextCard all = column(copies, detail); linesIn(all) <= room)
                return all;
        }
        return column(copies, Detail::OneLine);
    }
    if (room < 1)
        return TextCard();
    const QString rest = room == 1 ? QCoreApplication::translate("CardLines", "%1 siblings")
                                   : QCoreApplication::translate("CardLines", "and %1 more");
    return TextCard::column({column(copies.first(room - 1), Detail::OneLine),
                             remark({rest.arg(copies.size() - room + 1), Health::Warning})},
                            0);
}

} // namespace ringmaster
