// SPDX-License-Identifier: GPL-3.0-or-later
// Makes a picture of one page of the window from a live cluster, or of a replay.
#pragma once

#include "app/ringmaster/arguments.h"

namespace ringmaster {

class ClusterSource;
class MainWindow;
class ReplayWindow;

// Waits until the cluster answers and the page has come to rest. Returns the program's exit code; 1 where the
// cluster does not answer in time, there is no such page, or the file cannot be written.
int takeScreenshot(MainWindow& window, ClusterSource& source, Theme& theme, const Screenshot& wanted);
// Shows the first objection, or else what follows the first mark, or else the end. wanted.select: the only
// key to show. Returns 1 where the run cannot be opened, has no such key, or the file cannot be written.
int takeScreenshot(ReplayWindow& window, Theme& theme, const Screenshot& wanted);

} // namespace ringmaster
