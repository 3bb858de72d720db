// SPDX-License-Identifier: GPL-3.0-or-later
// EVAL, EVALSHA and SCRIPT.
#pragma once

#include "nodecore/server/api/resp/commands.h"

namespace ringmaster {

// Caches the script of an EVAL, and turns the EVALSHA of a cached script into an EVAL.
void resolveScript(RespStep& step, RespShared& shared);

} // namespace ringmaster
