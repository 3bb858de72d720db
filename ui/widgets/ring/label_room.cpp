// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/label_room.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numbers>

namespace ringmaster {

bool Disc::touches(const QRectF& box) const
{
    const QPointF apart = nearestIn(box, centre) - centre;
    return QPointF::dotProduct(apart, apart) < radius * radius;
}

QPointF nearestIn(const QRectF& box, QPointF point)
{
    return {std::clamp(point.x(), box.left(), box.right()), std::clamp(point.y(), box.top(), box.bottom())};
}

QRectF boxAround(QPointF centre, QSizeF size)
{
    return {centre - QPointF(size.width(), size.height()) / 2, size};
}

QList<LabelSpot> spotsAround(const Disc& disc, QSizeF size, QPointF direction, double reach)
{
    constexpr int directions = 24;
    constexpr double costOfTurn = 3; // by one direction
    constexpr int stride = 8;
    const double best = std::atan2(direction.y(), direction.x());
    QList<LabelSpot> spots;
    for (int i = 0; i < directions; ++i) {
        const double angle = best + 2 * std::numbers::pi * i / directions;
        const QPointF unit(std::cos(angle), std::sin(angle));
        const QPointF edgeToCentre = QPointF(unit.x() * size.width(), unit.y() * size.height()) / 2 /
                                     std::max(std::abs(unit.x()), std::abs(unit.y()));
        for (int distance = 0; distance <= reach; distance += stride)
            spots.append({boxAround(disc.centre + unit * (disc.radius + distance) + edgeToCentre, size),
                          distance + costOfTurn * std::min(i, directions - i)});
    }
    return spots;
}

bool LabelRoom::touches(const QRectF& box) const
{
    const QRectF spaced = box.adjusted(-1, -1, 1, 1);
    return std::ranges::any_of(m_boxes, [&](const QRectF& other) { return other.intersects(spaced); }) ||
           std::ranges::any_of(m_discs, [&](const Disc& disc) { return disc.touches(box); });
}

std::optional<QRectF> LabelRoom::place(const QList<LabelSpot>& spots)
{
    std::optional<QRectF> best;
    double least = std::numeric_limits<double>::infinity();
    for (const LabelSpot& spot : spots) {
        if (spot.cost >= least || !isFree(spot.box))
            continue;
        double cost = spot.cost;
        for (const auto& [point, extra] : std::as_const(m_avoided))
            cost += spot.box.contains(point) ? extra : 0;
        if (cost < least) {
            least = cost;
            best = spot.box;
        }
    }
    if (best)
        reserve(*best);
    return best;
}

} // namespace ringmaster
