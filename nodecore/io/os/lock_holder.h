// SPDX-License-Identifier: GPL-3.0-or-later
// Finds out which process has locked a file, by reading /proc. It does not try to lock the file,
// because that could prevent a node from starting.
#pragma once

#include "nodecore/io/os/process_identity.h"

namespace ringmaster {

// The process that holds an exclusive flock() on the file. nullopt if there is none, or if it belongs to
// another user or container.
std::optional<ProcessIdentity> lockHolderOf(const QString& file);
// True if a process holds that lock and runs another file than `program`, or an earlier one at that path.
bool isLockedByOtherProgram(const QString& file, const QString& program);

} // namespace ringmaster
