// SPDX-License-Identifier: GPL-3.0-or-later
// What the live page needs to know to write one key on both sides of a split.
#pragma once

#include "ui/session/session.h"

namespace ringmaster {

// False while a node still waits for answers from another side, so that requests through it may fail.
bool allKnowOfSplit(const ClusterFacts& facts);

// Returns the indices of the sides that have a version which another side lacks, and which outlasts a heal.
QList<int> sidesWithNews(const Session& session);

} // namespace ringmaster
