// SPDX-License-Identifier: GPL-3.0-or-later
// The ranges after a key at which its preference list finds its nodes, and the lens that makes them readable.
// Pure.
#pragma once

#include "ui/widgets/ring/ring_marks.h"
#include "ui/widgets/ring/ring_picture.h"

namespace ringmaster {

struct KeyStop {
    int span = -1; // index into RingPicture::spans
    int place = 0; // in the preference list, from 1; 0 for a fallback that stands in
    friend bool operator==(const KeyStop&, const KeyStop&) = default;
};

// Returns the primaries, and a fallback for each of them that is down, in clockwise order.
QList<KeyStop> keyStops(const RingPicture& picture, Slot key);
QList<KeyStop> keyStops(const RingPicture& picture, const MarkedKey& key);

// Returns a whole view in which each stop has at least `leastPlaces`, and the ranges between them can be
// seen.
RingViewport lensFor(const RingPicture& picture, Slot key, double leastPlaces);

} // namespace ringmaster
