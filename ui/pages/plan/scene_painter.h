// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the parts of a PlanScene.
#pragma once

#include "ui/pages/plan/plan_scene.h"
#include "ui/theme/theme.h"

class QPainter;

namespace ringmaster {

// The three rings. What the plan does not change is pale.
void drawSceneRings(QPainter& painter, const SceneLayout& layout, const PlanScene& scene, const Theme& theme);
// The disc with the node's name, and a line to its token.
void drawNodeDisc(QPainter& painter, const SceneLayout& layout, const NodeDisc& disc, const Theme& theme);
// Frames the disc, and the range of its token.
void drawChosenDisc(QPainter& painter, const SceneLayout& layout, const PlanScene& scene,
                    const NodeDisc& disc, const QColor& colour);
void drawCentreWords(QPainter& painter, const SceneLayout& layout, const CentreWords& words,
                     const Theme& theme);

} // namespace ringmaster
