// SPDX-License-Identifier: GPL-3.0-or-later
// Blocks the calling thread, as a long garbage collection or SIGSTOP would.
#pragma once

#include "nodecore/base/types.h"

namespace ringmaster {

// Ends early if the process handles a signal, so that a request to end the process is not delayed.
void systemPause(Duration duration);

} // namespace ringmaster
