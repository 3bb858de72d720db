// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the ring that the circle shows. Pure arithmetic.
//
// Zooming keeps the circle's size: the circle opens at twelve o'clock and shows fewer slots, so the ring can
// never leave the window. A *turn* is a fraction of the whole ring, from slot 0. A *place* is a fraction of
// the drawn circle, clockwise from twelve o'clock. Both run from 0 to 1, and are equal in the whole view.
#pragma once

#include "nodecore/engine/ring/hash_ring.h"

#include <QList>
#include <QVarLengthArray>

#include <optional>

namespace ringmaster {

struct TurnSpan {
    double from = 0;
    double length = 0; // 0 to 1
    double middle() const;
    friend bool operator==(const TurnSpan&, const TurnSpan&) = default;
};

double turnOf(Position position);
TurnSpan turnsOf(SlotRange range);
Slot slotAtTurn(double turn);
// Returns the same point of the circle as a number from 0 to 1.
double wrapped(double turn);

class RingViewport {
public:
    static constexpr double mostZoom = 4096; // 16 slots fill the circle
    static constexpr double opening = 0.03;  // of a zoomed circle, in places

    bool isWhole() const { return m_shown.length >= 1; }
    double zoom() const { return 1 / m_shown.length; }
    // The first and the last slot that are at least partly visible.
    SlotRange slots() const;
    // The places that show these slots: the circle without its opening.
    TurnSpan arc() const;

    // Returns nothing for a turn outside the view.
    std::optional<double> placeOf(double turn) const;
    // Returns the visible parts of a span: two if it reaches both ends of the view from outside.
    QVarLengthArray<TurnSpan, 2> placesOf(TurnSpan turns) const;
    // Returns nothing for a place in the opening.
    std::optional<double> turnAt(double place) const;

    // Returns a view that is larger by this factor, with the same turn at this place.
    RingViewport zoomed(double factor, double place) const;
    // Returns a view whose content has moved clockwise by so many places. The whole view does not move.
    RingViewport panned(double places) const;
    // Returns this view if it shows the turn, otherwise a view with the turn in its middle.
    RingViewport showing(double turn) const;

    // A stretch of the ring, and how much of the circle shows it.
    struct LensPart {
        double turns = 0;
        double places = 0;
        friend bool operator==(const LensPart&, const LensPart&) = default;
    };
    // Returns a whole view that widens the stretches which follow the turn `from`; the rest of the ring
    // shrinks evenly. REQUIRES: isWhole(), and both sums of the parts are below 1.
    RingViewport withLens(double from, const QList<LensPart>& parts) const;

    friend bool operator==(const RingViewport&, const RingViewport&) = default;

private:
    double throughLens(double at, double LensPart::*given, double LensPart::*wanted) const;

    TurnSpan m_shown{0, 1};
    double m_lensFrom = 0;
    QList<LensPart> m_lens; // covers the whole ring, or is empty
};

} // namespace ringmaster
