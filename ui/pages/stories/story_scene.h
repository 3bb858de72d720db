// SPDX-License-Identifier: GPL-3.0-or-later
// Turns what a story sees into the scenes and plays of the cluster's picture. Pure.
#pragma once

#include "nodecore/lab/scenario/sight.h"
#include "ui/widgets/scene/cluster_scene.h"
#include "ui/widgets/scene/scene_play.h"

namespace ringmaster {

// The caption of a node says what it holds. hues: of the nodes that already have one.
ClusterScene sceneOf(const scenario::Sight& sight, NodeHues hues);

// Returns the requests that are new in `now`, and the hints that have gone home since `before`.
QList<ScenePlay> playsBetween(const scenario::Sight& before, const scenario::Sight& now);

} // namespace ringmaster
