// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/sight_geometry.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr double betweenCards = 8;
constexpr double widestCard = 228;
constexpr double tallestCard = 124;
constexpr double leastArcRoom = 44;
constexpr double captionRoom = 28;
constexpr double aboveArcs = 10; // for the sign on the highest arc

} // namespace

SightGeometry::SightGeometry(QSizeF size, int nodes)
    : m_size(size)
    , m_nodes(nodes)
{
    const double gaps = betweenCards * (nodes - 1);
    const double width = std::min(widestCard, (size.width() - 2 - gaps) / nodes);
    const double height = std::min(tallestCard, size.height() - captionRoom - leastArcRoom);
    m_first = {(size.width() - gaps - width * nodes) / 2, size.height() - captionRoom - height, width,
               height};
}

QRectF SightGeometry::card(int node) const
{
    return m_first.translated(node * (m_first.width() + betweenCards), 0);
}

QPainterPath SightGeometry::arc(int left, int right) const
{
    const double reach = double(right - left) / (m_nodes - 1);
    const double outward = m_first.width() * (0.36 - 0.3 * reach);
    const QPointF from(card(left).center().x() + outward, m_first.top());
    const QPointF to(card(right).center().x() - outward, m_first.top());
    const QPointF up(0, -(m_first.top() - aboveArcs) * reach * 4 / 3); // the curve rises 3/4 of this
    QPainterPath path(from);
    path.cubicTo(from + up, to + up, to);
    return path;
}

QRectF SightGeometry::caption(int node, double width) const
{
    width = std::min(width, m_size.width());
    const double middle = node < 0 ? m_size.width() / 2 : card(node).center().x();
    return {std::clamp(middle - width / 2, 0.0, m_size.width() - width), m_first.bottom() + 10, width,
            captionRoom - 10};
}

} // namespace ringmaster
