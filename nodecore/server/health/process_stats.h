// SPDX-License-Identifier: GPL-3.0-or-later
// Measures what this process uses of its machine.
#pragma once

#include "nodecore/server/api/outside_stats.h"

#include <QString>

namespace ringmaster {

// folder: the data folder; its subfolders do not count. What cannot be measured is 0. Takes some 20 µs.
ProcessStats processStats(const QString& folder);

} // namespace ringmaster
