// SPDX-License-Identifier: GPL-3.0-or-later
// Says what has changed from one scene to the next. Pure.
#pragma once

#include "ui/widgets/scene/scene_history.h"

namespace ringmaster {

// Returns marks without a time: nodes that have gone or come, a split, its end.
QList<SceneMark> newsBetween(const ClusterScene& before, const ClusterScene& now);

} // namespace ringmaster
