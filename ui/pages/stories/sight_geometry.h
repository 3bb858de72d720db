// SPDX-License-Identifier: GPL-3.0-or-later
// The places of the picture of a story: a row of cards, an arc above them for each link, and a caption below.
#pragma once

#include <QPainterPath>

namespace ringmaster {

class SightGeometry {
public:
    static constexpr int leastHeight = 184;
    static constexpr int mostHeight = 240;

    // REQUIRES: nodes > 0.
    SightGeometry(QSizeF size, int nodes);

    QRectF card(int node) const;
    // Longer links have higher arcs, and no two arcs end at the same point. REQUIRES: left < right.
    QPainterPath arc(int left, int right) const;
    // A line for a text of this width, as near below the card as fits; in the middle if node is negative.
    QRectF caption(int node, double width) const;

private:
    QSizeF m_size;
    int m_nodes;
    QRectF m_first; // card
};

} // namespace ringmaster
