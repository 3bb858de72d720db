// SPDX-License-Identifier: GPL-3.0-or-later
// The refusal of a counter, a set or a map by a cluster that uses a protocol before firstVersionWithCrdts.
#pragma once

#include "nodecore/base/result.h"

namespace ringmaster::crdt {

inline Error notFinalized()
{
    return {ErrorCode::Conflict,
            QStringLiteral("Counters, sets and maps need a finalized cluster. Nothing was written. Upgrade "
                           "all nodes, then run \"ringctl cluster finalize\".")};
}

} // namespace ringmaster::crdt
