// SPDX-License-Identifier: GPL-3.0-or-later
// The lines below the headline beside the ring: nodes that are down, and nodes that accept no
// writes.
#pragma once

#include "nodecore/client/availability.h"
#include "ui/theme/palette.h"
#include "ui/widgets/ring/ring_picture.h"

namespace ringmaster {

// Sorted by urgency.
QList<RingLine> availabilityLines(const Availability& availability, const ClusterSnapshot& snapshot);

Health healthOf(const Availability& availability);

// Returns "slots 1 024 to 2 047".
QString shownSlotsWords(const RingViewport& view);

} // namespace ringmaster
