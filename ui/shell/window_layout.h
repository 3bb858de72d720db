// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the main window's layout from one start to the next: its size and position, its page, and the widths
// of the right column and of the tables' columns.
#pragma once

class QSettings;

namespace ringmaster {

class ClusterSource;
class PageArea;

void saveWindowLayout(const PageArea& area, const ClusterSource& source, QSettings& settings);
// Keeps the window on the present screens, and ignores missing or damaged entries.
void restoreWindowLayout(PageArea& area, const ClusterSource& source, const QSettings& settings);

} // namespace ringmaster
