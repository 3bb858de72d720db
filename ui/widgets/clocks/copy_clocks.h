// SPDX-License-Identifier: GPL-3.0-or-later
// The clocks of a key on the cluster that the window shows. Pure.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/key_probe.h"
#include "ui/widgets/clocks/key_clocks.h"

namespace ringmaster {

// Strict keys, counters, sets and maps have no siblings to tell apart, so they get no clocks.
KeyClocks clocksOnCluster(const Key& key, KeyClocks::Sources sources, const ClusterFacts& facts);

// Returns the clocks of the probe's key.
KeyClocks probedClocks(const KeyProbe& probe, const ClusterFacts& facts);
// Returns the clocks of the siblings on each node that holds the probe's key.
QMap<QString, QList<ShownClock>> clocksByNode(const KeyProbe& probe, const ClusterFacts& facts);

} // namespace ringmaster
