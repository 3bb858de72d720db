// SPDX-License-Identifier: GPL-3.0-or-later
// undo --receipt: brings back the keys that "delete --prefix --receipt" has deleted.
#pragma once

#include "app/ringctl/parts/command.h"

namespace ringmaster::ctl {

ExitCode undoReceipt(const Invocation& in);

} // namespace ringmaster::ctl
