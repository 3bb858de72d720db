// SPDX-License-Identifier: GPL-3.0-or-later
// SCAN.
#pragma once

#include "nodecore/server/api/resp/commands.h"

namespace ringmaster {

void answerScan(RespCall call);

} // namespace ringmaster
