// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the parts of a PlanScene.
#pragma once

#include "ui/pages/plan/plan_scene.h"
#include "ui/theme/theme.h"

class QPainter;

namespace ringmaster {

// The three rings. What the plan does not change is pale.
void drawSceneRings(QPainter& painter, const SceneLayout& layout, const PlanScene& scene, const Theme& theme);
// The nodes at their seats, as the page Live has them. chosen: may be empty.
void drawSceneNodes(QPainter& painter, const SceneLayout& layout, const PlanScene& scene,
                    const QString& chosen, const Theme& theme);
// Frames the range of the token, and ties it to its node.
void drawChosenToken(QPainter& painter, const SceneLayout& layout, const PlanScene& scene,
                     const QString& node, Slot token, const QColor& colour);
void drawPlanSummary(QPainter& painter, const SceneLayout& layout, const PlanSummary& words,
                     const Theme& theme);

} // namespace ringmaster
