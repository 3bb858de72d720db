// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a RingPicture. The ring itself seldom changes, so it is cached as a pixmap; highlights, the hovered
// range and the text are painted over it each time.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/ring/ring_labels.h"
#include "ui/widgets/ring/ring_marks.h"
#include "ui/widgets/ring/ring_picture.h"

#include <QPixmap>

class QPainter;

namespace ringmaster {

class RingPainter {
public:
    // theme: must outlive the painter.
    explicit RingPainter(const Theme& theme)
        : m_theme(theme)
    {}

    // Paints the area from the origin. paintInside: called after the ring, and before the key is painted over
    // both.
    void paint(QPainter& painter, const RingLayout& layout, const RingPicture& picture,
               const RingMarks& marks, const RingLabels& labels,
               const std::function<void()>& paintInside = {});
    // Goes over what paint() has painted, so that a moving pointer does not repaint that.
    void paintHover(QPainter& painter, const RingGeometry& ring, const RingPicture& picture,
                    const RingMarks& marks, const RingLabels& labels) const;

private:
    void paintBand(QPainter& painter, const RingLayout& layout, const RingPicture& picture,
                   const QList<KeyStop>& stops);

    struct CacheKey {
        QList<RingLook> members;
        QList<RingSpan> spans;
        QList<double> density;
        QList<int> strong;
        QSizeF area;
        RingGeometry ring;
        double pixelRatio = 0;
        bool dark = false;
        bool operator==(const CacheKey&) const = default;
    };

    const Theme& m_theme;
    CacheKey m_cached;
    QPixmap m_ring;
};

} // namespace ringmaster
