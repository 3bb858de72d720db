// SPDX-License-Identifier: GPL-3.0-or-later
// The places of all words that stand in a scene. No label covers a node or another label. A label that finds
// no room is left out whole; the tool tips and the status line say the same.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/widgets/ring/ring_labels.h"
#include "ui/widgets/scene/scene_geometry.h"

namespace ringmaster {

struct SceneLabels {
    static constexpr double captionLine = 15;
    static constexpr double statementLine = 17;
    static constexpr double statementIndent = 11;

    struct Caption {
        QString node;
        QList<RingLine> lines;
        QRectF box;
        TextCard clocks; // in the box, below the lines
    };

    RingLabels ring;
    QList<QRectF>
        groups; // for each group of the geometry, its statement or its zone; null if there is no room
    QList<Caption> captions;
    QPointF heal;   // the middle of that button
    LabelRoom room; // what is left for the words of messages

    static SceneLabels of(const ClusterScene& scene, const SceneGeometry& geometry, const RingMarks& marks,
                          const Theme& theme);
    static QFont captionFont(const RingLine& line, const Theme& theme);
};

} // namespace ringmaster
