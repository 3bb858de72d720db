// SPDX-License-Identifier: GPL-3.0-or-later
// Where the vertices of a CausalGraph stand in an area, and the curves between them. Pure arithmetic.
#pragma once

#include "ui/widgets/causality/causal_graph.h"

#include <QPainterPath>
#include <QPointF>
#include <QSizeF>

namespace ringmaster {

struct CausalGeometry {
    QSizeF area;
    int columns = 1; // one more than the graph's where a merge is planned
    QList<int> rows; // vertices by column
    static constexpr double radius = 8;
    static constexpr double rowHeight = 64;

    CausalGeometry(const CausalGraph& graph, QSizeF area, bool withMerge);

    QPointF at(const CausalVertex& vertex) const { return at(vertex.column, vertex.row); }
    QPointF merge() const { return at(columns - 1, 0); }
    // The vertex within reach of a click; -1: none.
    int vertexAt(const CausalGraph& graph, QPointF point) const;

    static QPainterPath curve(QPointF from, QPointF to);
    // The height in which no two rows touch.
    static double heightFor(const CausalGraph& graph);

private:
    QPointF at(int column, int row) const;
};

} // namespace ringmaster
