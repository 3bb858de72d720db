// SPDX-License-Identifier: GPL-3.0-or-later
// The geometry of the ring: converts between slots, positions and points. Without widgets and colours.
//
// Points of the circle are given as places; RingViewport converts the turns of the ring to them. Lengths are
// in logical pixels.
#pragma once

#include "ui/widgets/ring/label_room.h"
#include "ui/widgets/ring/ring_viewport.h"

#include <QList>
#include <QPainterPath>
#include <QPointF>
#include <QRectF>

#include <optional>

namespace ringmaster {

struct RingGeometry {
    QPointF centre;
    double outer = 0;
    double inner = 0;
    RingViewport view = {};

    // Returns the largest ring in the area that leaves space for labels.
    static RingGeometry fitting(const QRectF& area);

    QPointF at(double place, double radius) const;
    // Returns the place in the direction of this point, seen from the centre.
    double placeAt(QPointF point) const;
    QPainterPath arc(TurnSpan span, double radius) const;
    // Returns the part of the ring that a span covers, extended by `grow` pixels at both ends.
    QPainterPath sector(TurnSpan span, double grow = 0) const;
    // Returns the length of a span along the outer edge.
    double outerLength(TurnSpan span) const;
    // Returns the slot at this point; nothing outside the ring. tolerance: extends the ring in both
    // directions, so that the pointer need not be exact.
    std::optional<Slot> slotAt(QPointF point, double tolerance = 4) const;
    // The square inside the ring for the text.
    QRectF hole() const;

    friend bool operator==(const RingGeometry&, const RingGeometry&) = default;
};

// The places of the ring and of what stands around it.
struct RingLayout {
    RingGeometry ring;
    QRectF area;
    QRectF words;  // the text about the cluster: in the top left corner, or above the ring
    QRectF client; // where the requests of other programs come from
    bool areWordsBeside = false;

    static constexpr QSizeF leastArea{320, 260};
    static RingLayout fitting(const QRectF& area);
};

// Returns the box for the number of slot 0, 16 384, ... (quarter 0, 1, ...) outside the ring. size: of the
// text.
QRectF scaleBox(const RingGeometry& geometry, int quarter, QSizeF size);

// Moves turns clockwise until neighbours are at least `gap` apart. The turns must be in clockwise order; the
// first one does not move.
QList<double> spread(QList<double> turns, double gap);

struct KeyLabel {
    QPointF lineFrom, lineTo; // from the edge of the ring to the dot
    QRectF text;              // null if there is no room

    // Returns true if the dot, its line or the text would hide a part of the box.
    bool covers(const QRectF& box) const;
};

// Reserves a key's dot, and a place for its name nearby.
KeyLabel placeKeyLabel(const RingGeometry& ring, double place, QSizeF name, LabelRoom& room);

} // namespace ringmaster
