// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the ringnode that runs the nodes on this machine.
#pragma once

#include "nodecore/base/result.h"

#include <QString>

namespace ringmaster {

// given: the user's choice; empty: next to this program, or in PATH.
QString findNodeProgram(const QString& given = {});
// Returns Conflict if the program is this release's, and running nodes of the cluster are too old for it. It
// would upgrade its store, and could not serve beside them.
[[nodiscard]] Result<void> checkBesideRunningNodes(const QString& program, const QString& clusterFolder);

} // namespace ringmaster
