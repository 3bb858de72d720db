// SPDX-License-Identifier: GPL-3.0-or-later
// The size with which the program's windows open.
#pragma once

class QWidget;

namespace ringmaster {

// Sets the minimum size of a top-level window, and a size that fits on its screen together with its frame.
void setOpeningSize(QWidget* window);

} // namespace ringmaster
