// SPDX-License-Identifier: GPL-3.0-or-later
// Where everything stands on a slide. A slide is laid out on a canvas of one size, and scaled to the screen
// or the page, so it looks the same on all of them.
//
// No card covers a node or another card. In a crowded picture the type gets smaller until all cards have
// room; what has none in the smallest type is left out whole.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/theme/theme.h"
#include "ui/widgets/scene/scene_labels.h"
#include "ui/widgets/slides/slide.h"
#include "ui/widgets/slides/slide_frame.h"

#include <QTransform>

namespace ringmaster {

struct SlideLayout {
    static constexpr QSizeF canvas = SlideFrame::canvasOf(SlideShape::Wide);

    struct Arrow {
        Flight::Kind kind = Flight::Kind::Request;
        SceneWay way;
        QColor colour;
        bool isNew = false;
        bool isOutermost = false; // of the arrows from its sender to its receiver
    };

    SlideFrame frame;
    SceneGeometry geometry;
    std::optional<QPointF> keyDot;
    SceneLabels nodes;             // only their cards
    QMap<QString, QRectF> clients; // by name; their cards are among the others
    QList<Arrow> arrows;
    QList<TextCard> cards;

    // footer: a line of small print, such as the keys to press; may be empty.
    static SlideLayout of(const Slide& slide, const QString& footer, const Theme& theme,
                          SlideShape shape = SlideShape::Wide);
    // Maps the canvas into the middle of an area of this size.
    static QTransform onto(QSizeF area, QSizeF from = canvas);
};

} // namespace ringmaster
