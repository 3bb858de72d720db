// SPDX-License-Identifier: GPL-3.0-or-later
// Sets the lines of a card in type: versions with their clocks, and remarks. Nothing is wider than a line,
// and each part is a whole number of lines high.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/theme/theme.h"
#include "ui/widgets/clocks/shown_clock.h"
#include "ui/widgets/ring/ring_picture.h"
#include "ui/widgets/scene/cluster_scene.h"

#include <QColor>
#include <QList>
#include <QString>

namespace ringmaster {

class CardLines {
public:
    static constexpr double margin = 8; // of a card, at its left and right
    static constexpr double spacing = 4;
    static constexpr qsizetype anyRoom = 99;

    // theme: must outlive this object.
    CardLines(double cardWidth, const Theme& theme)
        : m_theme(theme)
        , m_width(cardWidth - 2 * margin)
    {}

    double width() const { return m_width; }
    TextStyle style(FontRole role, const QColor& ink, int pixels = 12) const;
    static TextCard shortened(const QString& text, const TextStyle& type, double width,
                              Qt::TextElideMode mode = Qt::ElideRight);
    // Makes the part a whole number of lines high.
    static TextCard asLines(const TextCard& part);
    static qsizetype linesIn(const TextCard& part);

    bool fits(const RingLine& words) const;
    TextCard remark(const RingLine& words) const;
    // Shows as much as `room` lines allow: long values are shortened first, then clocks, and then the last
    // versions are only counted.
    TextCard versions(const QList<ShownCopy>& copies, qsizetype room) const;

private:
    enum class Detail { Whole, ClockBelow, OneLine };

    TextCard version(const ShownCopy& copy, Detail detail) const;
    TextCard entriesOf(ShownClock clock, double width) const;
    TextCard withClock(TextCard words, const TextCard& clock) const;
    TextStyle styleOf(const RingLine& words) const;

    const Theme& m_theme;
    double m_width;
};

} // namespace ringmaster
