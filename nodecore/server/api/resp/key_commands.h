// SPDX-License-Identifier: GPL-3.0-or-later
// The commands that need no cell: plain reads and overwrites, and commands with many keys, which are not
// atomic.
#pragma once

#include "nodecore/server/api/resp/commands.h"

namespace ringmaster {

void answerGet(RespCall call);
void answerSet(RespCall call);
void answerMget(RespCall call);
void answerMset(RespCall call);
void answerExists(RespCall call);
void answerDel(RespCall call);

} // namespace ringmaster
