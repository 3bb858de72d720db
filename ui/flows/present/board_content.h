// SPDX-License-Identifier: GPL-3.0-or-later
// Turns what a story sees into the boards of its slides. Pure.
#pragma once

#include "nodecore/lab/scenario/sight.h"
#include "ui/widgets/clocks/key_clocks.h"
#include "ui/widgets/slides/board.h"

namespace ringmaster {

// versions: in the order in which siblings shall stand. Of a long history, the tree has the latest
// generations.
FamilyTree familyTree(const QString& key, QList<ClientVersion> versions, const KeyClocks& clocks);

KeyWalk keyWalk(const scenario::RunKey& key, const ClusterSnapshot& cluster, const NodeHues& hues);

// Tells of a member that has tokens only `after`.
RingMoves ringMoves(const ClusterSnapshot& before, const ClusterSnapshot& after, const NodeHues& hues);

TreeComparison treeComparison(const scenario::RunKey& key, const scenario::TreeSight& trees);

} // namespace ringmaster
