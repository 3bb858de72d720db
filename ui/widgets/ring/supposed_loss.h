// SPDX-License-Identifier: GPL-3.0-or-later
// "What if these nodes were lost?" as facts and as text. Nothing happens to the cluster.
#pragma once

#include "ui/widgets/ring/ring_picture.h"

namespace ringmaster {

// Returns the share of the keys that is left when this many slots are lost: "67 %"; never "100 %" after a
// loss.
QString shareLeft(int slotsLost);

// Returns what clients could still do if these members became unreachable.
LossForecast lossForecast(const QStringList& lost, const ClusterFacts& facts);

// Returns the picture that the ring would have if these members became unreachable.
RingPicture pictureWithout(const QStringList& lost, ClusterFacts facts);

} // namespace ringmaster
