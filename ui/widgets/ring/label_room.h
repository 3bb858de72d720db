// SPDX-License-Identifier: GPL-3.0-or-later
// Finds places for the labels of a picture, so that no label covers a node or another label. The labels that
// are placed first get the best places. Without widgets; lengths are logical pixels.
#pragma once

#include <QList>
#include <QRectF>

#include <optional>

namespace ringmaster {

struct LabelSpot {
    QRectF box;
    double cost = 0; // about the distance from the best place
};

struct Disc {
    QPointF centre;
    double radius = 0;

    bool touches(const QRectF& box) const;
};

// Returns the point of the box that is nearest to `point`.
QPointF nearestIn(const QRectF& box, QPointF point);
QRectF boxAround(QPointF centre, QSizeF size);
// Returns spots on all sides of the disc, at most `reach` from its edge. direction: of the best spot.
QList<LabelSpot> spotsAround(const Disc& disc, QSizeF size, QPointF direction, double reach);

class LabelRoom {
public:
    explicit LabelRoom(const QRectF& area = {})
        : m_area(area)
    {}

    // No label will cover these.
    void reserve(const QRectF& box) { m_boxes.append(box); }
    void reserve(const Disc& disc) { m_discs.append(disc); }
    // A spot that covers the point costs so much more.
    void avoid(QPointF point, double cost) { m_avoided.append({point, cost}); }

    // Reserves and returns the cheapest free spot; nothing if none is free.
    std::optional<QRectF> place(const QList<LabelSpot>& spots);
    bool touches(const QRectF& box) const; // anything that is reserved
    bool isFree(const QRectF& box) const { return m_area.contains(box) && !touches(box); }

private:
    QRectF m_area;
    QList<QRectF> m_boxes;
    QList<Disc> m_discs;
    QList<std::pair<QPointF, double>> m_avoided;
};

} // namespace ringmaster
