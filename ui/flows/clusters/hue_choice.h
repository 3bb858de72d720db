// SPDX-License-Identifier: GPL-3.0-or-later
// A row of buttons to choose a cluster's colour.
#pragma once

#include "ui/theme/theme.h"

class QButtonGroup;
class QHBoxLayout;

namespace ringmaster {

// Adds the buttons to the row. Their ids in the group are hues; another hue than the offered ones counts as
// the first. The group belongs to parent.
QButtonGroup* addHueChoice(QHBoxLayout* row, const Theme& theme, int hue, QWidget* parent);

} // namespace ringmaster
