// SPDX-License-Identifier: GPL-3.0-or-later
// The command of ringctl for an update.
#pragma once

#include "ui/session/writes/key_change.h"

namespace ringmaster {

class ClusterSource;

// Returns nothing if an item is no plain text. options: further options of ringctl.
// REQUIRES: the update has one change.
QString updateCommand(const UpdateOrder& order, const QStringList& options, ClusterSource& source);

} // namespace ringmaster
