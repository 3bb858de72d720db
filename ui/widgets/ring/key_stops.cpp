// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/key_stops.h"

#include <algorithm>

namespace ringmaster {
namespace {

constexpr double mostUnderLens = 0.6;  // of the circle
constexpr double mostPassedOver = 0.2; // of the circle, for all ranges between the stops

} // namespace

QList<KeyStop> keyStops(const RingPicture& picture, Slot key)
{
    QList<KeyStop> stops;
    if (picture.isEmpty())
        return stops;
    const qsizetype primaries = picture.ring.primaries(key).size();
    int lacking = 0;
    for (const int member : picture.ring.walk(key)) {
        const bool isDown = picture.members.at(member).down;
        if (stops.size() < primaries) {
            stops.append({picture.firstSpanOf(member, key), static_cast<int>(stops.size()) + 1});
            lacking += isDown ? 1 : 0;
        } else if (lacking > 0 && !isDown) {
            stops.append({picture.firstSpanOf(member, key), 0});
            --lacking;
        }
    }
    const qsizetype all = picture.spans.size();
    const int first = picture.spanAt(key);
    std::ranges::sort(stops, {}, [&](const KeyStop& stop) { return (stop.span - first + all) % all; });
    return stops;
}

QList<KeyStop> keyStops(const RingPicture& picture, const MarkedKey& key)
{
    QList<KeyStop> stops = keyStops(picture, slotOf(key.position));
    stops.removeIf([&key](const KeyStop& stop) { return key.isStrict && stop.place == 0; });
    return stops;
}

RingViewport lensFor(const RingPicture& picture, Slot key, double leastPlaces)
{
    const QList<KeyStop> stops = keyStops(picture, key);
    if (stops.isEmpty())
        return {};
    const qsizetype all = picture.spans.size();
    const int first = picture.spanAt(key);
    const qsizetype walked = (stops.last().span - first + all) % all + 1;
    const double leastBetween = std::min(leastPlaces / 3, mostPassedOver / static_cast<double>(walked));
    QList<RingViewport::LensPart> parts;
    RingViewport::LensPart sum;
    for (qsizetype step = 0; step < walked; ++step) {
        const auto span = static_cast<int>((first + step) % all);
        const bool isStop = std::ranges::count(stops, span, &KeyStop::span) > 0;
        const double turns = turnsOf(picture.spans.at(span).range).length;
        parts.append({turns, std::max(turns, isStop ? leastPlaces : leastBetween)});
        sum = {sum.turns + turns, sum.places + parts.last().places};
    }
    if (sum.places <= sum.turns || sum.places > mostUnderLens)
        return {};
    return RingViewport().withLens(turnsOf(picture.spans.at(first).range).from, parts);
}

} // namespace ringmaster
