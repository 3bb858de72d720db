// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_viewport.h"

#include <algorithm>
#include <cmath>

namespace ringmaster {
namespace {

// Zooming in and out by the same steps must return to the whole view, in spite of rounding.
constexpr double nearlyWhole = 0.999;
constexpr double hair = 1e-9; // far less than a slot

} // namespace

double TurnSpan::middle() const
{
    return wrapped(from + length / 2);
}

double turnOf(Position position)
{
    return static_cast<double>(position.value >> 11) * 0x1p-53;
}

TurnSpan turnsOf(SlotRange range)
{
    return {range.first.value / static_cast<double>(slotCount),
            range.slots() / static_cast<double>(slotCount)};
}

Slot slotAtTurn(double turn)
{
    return Slot{static_cast<quint16>(std::min(slotCount - 1, static_cast<int>(wrapped(turn) * slotCount)))};
}

double wrapped(double turn)
{
    return turn - std::floor(turn);
}

TurnSpan RingViewport::arc() const
{
    return isWhole() ? TurnSpan{0, 1} : TurnSpan{opening / 2, 1 - opening};
}

SlotRange RingViewport::slots() const
{
    return {slotAtTurn(m_shown.from), slotAtTurn(m_shown.from + m_shown.length - hair)};
}

std::optional<double> RingViewport::placeOf(double turn) const
{
    if (!m_lens.isEmpty())
        return throughLens(turn, &LensPart::turns, &LensPart::places);
    const double share = wrapped(turn - m_shown.from) / m_shown.length;
    return share <= 1 ? std::optional(arc().from + share * arc().length) : std::nullopt;
}

QVarLengthArray<TurnSpan, 2> RingViewport::placesOf(TurnSpan turns) const
{
    if (!m_lens.isEmpty() && turns.length < 1) {
        const double from = throughLens(turns.from, &LensPart::turns, &LensPart::places);
        const double to = throughLens(turns.from + turns.length, &LensPart::turns, &LensPart::places);
        return {TurnSpan{from, wrapped(to - from)}};
    }
    if (isWhole())
        return {turns};
    QVarLengthArray<TurnSpan, 2> parts;
    const double scale = arc().length / m_shown.length;
    const double ahead = wrapped(turns.from - m_shown.from);
    for (const double begin : {ahead - 1, ahead}) {
        const double from = std::max(begin, 0.0);
        const double to = std::min(begin + turns.length, m_shown.length);
        if (from < to)
            parts.append({arc().from + from * scale, (to - from) * scale});
    }
    return parts;
}

std::optional<double> RingViewport::turnAt(double place) const
{
    if (!m_lens.isEmpty())
        return throughLens(place, &LensPart::places, &LensPart::turns);
    const double share = (place - arc().from) / arc().length;
    if (share < 0 || share > 1)
        return std::nullopt;
    return wrapped(m_shown.from + share * m_shown.length);
}

RingViewport RingViewport::withLens(double from, const QList<LensPart>& parts) const
{
    LensPart rest{1, 1};
    for (const LensPart& part : parts)
        rest = {rest.turns - part.turns, rest.places - part.places};
    RingViewport next = *this;
    next.m_lensFrom = from;
    next.m_lens = parts;
    next.m_lens.append(rest);
    return next;
}

double RingViewport::throughLens(double at, double LensPart::*given, double LensPart::*wanted) const
{
    double ahead = wrapped(at - m_lensFrom);
    double result = m_lensFrom;
    for (const LensPart& part : m_lens) {
        if (ahead < part.*given)
            return wrapped(result + ahead / (part.*given) * (part.*wanted));
        ahead -= part.*given;
        result += part.*wanted;
    }
    return wrapped(result);
}

RingViewport RingViewport::zoomed(double factor, double place) const
{
    RingViewport next;
    const double length = std::max(m_shown.length / factor, 1 / mostZoom);
    if (length > nearlyWhole)
        return next;
    next.m_shown.length = length;
    const auto shareIn = [place](TurnSpan places) {
        return std::clamp((place - places.from) / places.length, 0.0, 1.0);
    };
    next.m_shown.from =
        wrapped(m_shown.from + shareIn(arc()) * m_shown.length - shareIn(next.arc()) * length);
    return next;
}

RingViewport RingViewport::panned(double places) const
{
    RingViewport next = *this;
    if (!isWhole())
        next.m_shown.from = wrapped(m_shown.from - places / arc().length * m_shown.length);
    return next;
}

RingViewport RingViewport::showing(double turn) const
{
    RingViewport next = *this;
    if (!placeOf(turn))
        next.m_shown.from = wrapped(turn - m_shown.length / 2);
    return next;
}

} // namespace ringmaster
