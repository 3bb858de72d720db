// SPDX-License-Identifier: GPL-3.0-or-later
// The card of a node: its name and state, its copy of the selected key with the clocks, and its hints.
// Nothing leaves the card: a long text is shortened, and what has no line is counted.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/theme/theme.h"
#include "ui/widgets/scene/cluster_scene.h"
#include "ui/widgets/scene/scene_geometry.h"

namespace ringmaster {

// The card has the size of the format. scene: gives the hints the hues of their owners.
TextCard nodeCard(const ShownNode& node, const ClusterScene& scene, const CardFormat& format,
                  const Theme& theme);
// Returns the lines that a card of this width needs to shorten no value.
qsizetype linesWanted(const ShownNode& node, double width, const Theme& theme);

} // namespace ringmaster
