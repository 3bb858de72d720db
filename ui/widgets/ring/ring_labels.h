// SPDX-License-Identifier: GPL-3.0-or-later
// The places of the words around a ring: the headline with its lines, and the selected key with the badges of
// its preference list.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/ring/key_stops.h"
#include "ui/widgets/ring/label_room.h"
#include "ui/widgets/ring/ring_geometry.h"
#include "ui/widgets/ring/ring_marks.h"

namespace ringmaster {

struct RingLabels {
    static constexpr double badgeRadius = 9.5;

    QRectF headline;
    QList<QRectF> lines; // for as many of the picture's lines as fit whole
    QList<KeyStop> stops;
    QList<QPointF> badges;       // of the first stops, as far as the view shows them
    std::optional<KeyLabel> key; // nothing if the view does not show the key

    // Reserves the places in the room.
    static RingLabels of(const RingLayout& layout, const RingPicture& picture, const RingMarks& marks,
                         const Theme& theme, LabelRoom& room);
};

} // namespace ringmaster
