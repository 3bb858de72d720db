// SPDX-License-Identifier: GPL-3.0-or-later
// All colours of the window, light and dark. This is the only place that defines colours; the style sheet,
// the QPalette and the painters use them.
#pragma once

#include <QColor>

#include <array>

namespace ringmaster {

struct Palette {
    bool dark = false;
    QColor background, panel, hairline;
    // faint is only for marks, not for text: its contrast is below AA on every ground.
    QColor text, secondary, faint;
    // For interactive elements. accent is for areas and marks, accentText is the same hue for text.
    QColor accent, accentText, onAccent, selection;
    // The colours good, warning and bad are for marks; the ...Text colours have enough contrast for text.
    QColor good, warning, bad;
    QColor goodText, warningText, badText;
    QColor goodFill, onGood; // for the button that writes
    static constexpr int nodeColours = 12;
    std::array<QColor, nodeColours> nodes; // none is red, which means trouble

    // A hue is one of the colours with one of five marks; see drawNodeSign().
    static constexpr int nodeHues = 5 * nodeColours;
    // hue: 0 to nodeHues - 1. Returns its colour.
    QColor node(int hue) const;
    // Returns the colour of a cluster's mark: one of the first five of the nodes, or red.
    QColor cluster(int hue) const;
};

const Palette& lightPalette();
const Palette& darkPalette();

// Returns the contrast of two opaque colours by WCAG 2.1, from 1 to 21. AA requires 4.5 for text and 3 for
// marks.
double contrast(const QColor& a, const QColor& b);

// Mixes two colours. share: 1 returns a, 0 returns b.
QColor mixed(const QColor& a, const QColor& b, double share);

} // namespace ringmaster
