// SPDX-License-Identifier: GPL-3.0-or-later
// Paints what stands still in a scene, over its ring: zones or sides, tears, cut links, the clients, and the
// nodes with their hints.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/scene/scene_labels.h"

class QPainter;

namespace ringmaster {

// selected: the name of a node; may be empty.
void paintScene(QPainter& painter, const ClusterScene& scene, const SceneGeometry& geometry,
                const SceneLabels& labels, const QString& selected, const Theme& theme);

// Paints only the shapes of the cluster: sides, tears, cut links, and nodes that are discs.
void paintNodes(QPainter& painter, const ClusterScene& scene, const SceneGeometry& geometry,
                const QString& selected, const Theme& theme);

// Paints the lines from nodes to their cards that stand aside.
void paintLeaders(QPainter& painter, const SceneGeometry& geometry, const SceneLabels& labels,
                  const Theme& theme);
// Paints the nodes' cards, also once more over whatever crosses them.
void paintCards(QPainter& painter, const SceneLabels& labels);

} // namespace ringmaster
