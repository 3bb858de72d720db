// SPDX-License-Identifier: GPL-3.0-or-later
// Descriptors by which a signal handler wakes the event loop. They never block, and exec() closes them. The
// caller owns them. Opening fails if the process has no free descriptors.
#pragma once

#include <array>

namespace ringmaster {

// Sets `ends` to the reading and the writing end. Leaves them as they are if it fails.
[[nodiscard]] bool openWakeupPipe(std::array<int, 2>& ends);

// Returns a descriptor that is readable while it is raised, however often; -1 if it fails.
[[nodiscard]] int openWakeupFlag();
// Safe in a signal handler, and keeps errno.
void raiseWakeupFlag(int flag);
// Lowers the flag, and returns whether it was raised.
bool takeWakeupFlag(int flag);

} // namespace ringmaster
