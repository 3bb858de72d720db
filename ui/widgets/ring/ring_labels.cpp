// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_labels.h"

#include <QFontMetricsF>

#include <numbers>

namespace ringmaster {
namespace {

constexpr double mostForName = 180; // of a key, in pixels

QList<QPointF> badgeCentres(const RingGeometry& ring, const RingPicture& picture, const QList<KeyStop>& stops)
{
    QList<double> places;
    for (const KeyStop& stop : stops) {
        const auto shown = ring.view.placesOf(turnsOf(picture.spans.at(stop.span).range));
        if (shown.isEmpty())
            break;
        places.append(shown.last().middle());
    }
    const double radius = (ring.inner + ring.outer) / 2;
    QList<QPointF> centres;
    for (const double place :
         spread(places, (2 * RingLabels::badgeRadius + 3) / (2 * std::numbers::pi * radius)))
        centres.append(ring.at(place, radius));
    return centres;
}

QRectF wrappedIn(const QRectF& room, const QString& text, const QFont& font)
{
    return QFontMetricsF(font).boundingRect(room, Qt::TextWordWrap, text).adjusted(0, 0, 1, 0);
}

} // namespace

RingLabels RingLabels::of(const RingLayout& layout, const RingPicture& picture, const RingMarks& marks,
                          const Theme& theme, LabelRoom& room)
{
    RingLabels labels;
    QRectF last = labels.headline = wrappedIn(layout.words, picture.headline, theme.font(FontRole::Headline));
    room.reserve(last);
    for (const RingLine& line : picture.lines) {
        last = wrappedIn({{layout.words.left(), last.bottom() + 3}, layout.words.size()}, line.text,
                         theme.font(FontRole::Secondary));
        if (last.bottom() > layout.words.bottom())
            break;
        labels.lines.append(last);
        room.reserve(last);
    }
    if (!marks.key)
        return labels;
    labels.stops = keyStops(picture, *marks.key);
    const std::optional<double> place = layout.ring.view.placeOf(turnOf(marks.key->position));
    if (labels.stops.isEmpty() || !place)
        return labels;
    labels.badges = badgeCentres(layout.ring, picture, labels.stops);
    for (const QPointF centre : std::as_const(labels.badges))
        room.reserve(Disc{centre, badgeRadius + 1});
    const double name = QFontMetricsF(theme.font(FontRole::Strong)).horizontalAdvance(marks.key->label);
    labels.key = placeKeyLabel(layout.ring, *place, {std::min(name, mostForName) + 2, 18}, room);
    return labels;
}

} // namespace ringmaster
