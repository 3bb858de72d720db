// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the part of the ring that depends on neither the selection nor the pointer: the ranges in their
// owners' colours, the density of keys, and the ranges that lack a quorum.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/ring/ring_geometry.h"
#include "ui/widgets/ring/ring_picture.h"

class QPainter;

namespace ringmaster {

// strong: the spans that keep their full colour while all others are pale; empty: none is pale.
void drawRingBand(QPainter& painter, const RingGeometry& ring, const RingPicture& picture, const Theme& theme,
                  const QList<int>& strong = {});

} // namespace ringmaster
