// SPDX-License-Identifier: GPL-3.0-or-later
// The ranges clockwise from a slot, and how each contributes to the preference list: the walk that decides
// where a key lives. Pure.
#pragma once

#include "ui/widgets/ring/ring_picture.h"

namespace ringmaster {

struct WalkCell {
    enum class Part {
        Primary,  // `place` in the preference list
        Repeat,   // the member is in the list already
        SameZone, // skipped, because a node of its zone is in the list already
        Fallback, // stands in if a primary is unreachable
    };
    int span = -1; // index into RingPicture::spans
    Part part = Part::Repeat;
    int place = 0; // from 1, for Primary and Fallback
    friend bool operator==(const WalkCell&, const WalkCell&) = default;
};

// At most `most` cells, and no range twice.
QList<WalkCell> walkCells(const RingPicture& picture, Slot from, int most);

// "n2 already has it", "first choice", "stands in if a primary is down".
QString cellWords(const RingPicture& picture, const WalkCell& cell);

} // namespace ringmaster
