// SPDX-License-Identifier: GPL-3.0-or-later
// Sets the texts of a slide in type. Lengths are those of the canvas; see slide_layout.h.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/theme/theme.h"
#include "ui/widgets/clocks/clock_card.h"
#include "ui/widgets/slides/slide.h"

namespace ringmaster {

class SlideCards {
public:
    // theme: must outlive this object. scale: of the type inside the picture; below 1 if that is crowded.
    SlideCards(const Theme& theme, double scale)
        : m_theme(theme)
        , m_scale(scale)
    {}

    // Uses the largest type, up to `mostPixels`, in which the whole text fits the room.
    TextCard sentence(const RingLine& line, int mostPixels, QSizeF room, Qt::Alignment alignment) const;
    TextCard question(const RingLine& line, QSizeF room) const;
    TextCard aside(const QString& text, int pixels) const;
    // For an arrow or the key.
    TextCard tag(const QString& text, const QColor& ink, const QColor& fill) const;

    // In the type of the picture.
    TextCard text(const QString& words, FontRole role, const QColor& ink, double mostWidth) const;
    TextStyle style(FontRole role, double pixels, const QColor& colour) const;
    ClockPen clockPen(double side) const { return {.theme = m_theme, .side = scaled(side)}; }
    double scaled(double length) const { return length * m_scale; }
    const Palette& palette() const { return m_theme.palette(); }

private:
    QColor inkOf(Health tone) const;

    const Theme& m_theme;
    double m_scale;
};

} // namespace ringmaster
