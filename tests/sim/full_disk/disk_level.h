// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that clean-up has done all that needs no room on a full disk.
#pragma once

#include "tests/support/virtual_cluster.h"

#include <optional>

namespace ringmaster::sim {

// Describes something of the key that a disk should no longer hold; nothing if there is none. That is an
// expired value on a disk with room, a hint that its owner has no use for, and anything of a key without a
// value. REQUIRES: all TTLs up to longestShortTtl are over.
std::optional<QString> anyLeftover(VirtualCluster& cluster, const Key& key, int fullNode);

} // namespace ringmaster::sim
