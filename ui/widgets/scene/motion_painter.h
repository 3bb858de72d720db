// SPDX-License-Identifier: GPL-3.0-or-later
// Paints what moves in a scene: messages, the quorum of a request, and streams. If the theme asks for reduced
// motion, the messages of a request are numbered arrows, and other traffic is left out.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/scene/scene_history.h"
#include "ui/widgets/scene/scene_labels.h"

class QPainter;

namespace ringmaster {

struct SceneMoment {
    const ClusterScene& scene;
    const SceneGeometry& geometry;
    const SceneLabels& labels;
    QList<Playing> playing;
    qint64 ms = 0; // of the player
};

void paintMotion(QPainter& painter, const SceneMoment& moment, const Theme& theme);

} // namespace ringmaster
