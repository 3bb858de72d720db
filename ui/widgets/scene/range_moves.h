// SPDX-License-Identifier: GPL-3.0-or-later
// The ranges that change their owner between two rings, as a play, a sentence and a drawing.
#pragma once

#include "ui/widgets/scene/motion_painter.h"
#include "ui/widgets/scene/scene_play.h"

class QPainter;

namespace ringmaster {

// The play has no moves if every slot keeps its owner, or if one of the rings is empty. Its sentence is for
// example "8 ranges, 16.7 % of the ring, have moved from n1 and n2 to n3."
ScenePlay rangesPlay(const RingPicture& before, const RingPicture& now);

// Each range is tied to its owner by a line. The line's end travels to the new owner, whose hue the range
// takes.
void paintRangeMoves(QPainter& painter, const SceneMoment& moment, const Playing& playing,
                     const Theme& theme);

} // namespace ringmaster
