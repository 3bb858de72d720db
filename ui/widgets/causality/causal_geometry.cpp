// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/causality/causal_geometry.h"

#include <QLineF>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr double vertexMargin = 70; // half of a vertex' words
constexpr double reach = 16;

QList<int> rowsOf(const CausalGraph& graph)
{
    QList<int> rows(qMax(1, graph.columns));
    for (const CausalVertex& vertex : graph.vertices)
        rows[vertex.column] = qMax(rows.at(vertex.column), vertex.row + 1);
    return rows;
}

} // namespace

CausalGeometry::CausalGeometry(const CausalGraph& graph, QSizeF size, bool withMerge)
    : area(size)
    , columns(qMax(1, graph.columns) + (withMerge ? 1 : 0))
    , rows(rowsOf(graph))
{
    if (withMerge)
        rows.append(1);
}

QPointF CausalGeometry::at(int column, int row) const
{
    const double width = qMax(0.0, area.width() - 2 * vertexMargin);
    const double x = columns > 1 ? vertexMargin + width * column / (columns - 1) : area.width() / 2;
    const double each = area.height() / rows.at(column);
    return {x, each * (row + 0.5)};
}

int CausalGeometry::vertexAt(const CausalGraph& graph, QPointF point) const
{
    for (int i = 0; i < graph.vertices.size(); ++i) {
        if (QLineF(at(graph.vertices.at(i)), point).length() <= reach)
            return i;
    }
    return -1;
}

QPainterPath CausalGeometry::curve(QPointF from, QPointF to)
{
    QPainterPath path(from);
    const double bend = (to.x() - from.x()) / 2;
    path.cubicTo(from + QPointF(bend, 0), to - QPointF(bend, 0), to);
    return path;
}

double CausalGeometry::heightFor(const CausalGraph& graph)
{
    const QList<int> rows = rowsOf(graph);
    return rowHeight * *std::max_element(rows.begin(), rows.end());
}

} // namespace ringmaster
