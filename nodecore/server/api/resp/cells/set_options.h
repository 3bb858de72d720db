// SPDX-License-Identifier: GPL-3.0-or-later
// The options of SET and its relatives, and of GETEX.
#pragma once

#include "nodecore/engine/version/edit.h"
#include "nodecore/server/api/resp/cells/resp_cell.h"

#include <optional>

namespace ringmaster {

struct SetOptions {
    Precondition precondition = Precondition::None;
    bool returnsOld = false;
    bool keepsTtl = false;
    bool persists = false;
    size_t valueAt = 2; // both are positions among the words
    size_t timeAt = 0;  // 0: no time
    TimeKind timeKind;
};

// words: of SET, SETEX, PSETEX or GETEX. Writes Redis's error if it returns nothing.
std::optional<SetOptions> setOptionsIn(const RespWords& words, RespWriter& to);

} // namespace ringmaster
