// SPDX-License-Identifier: GPL-3.0-or-later
// Checks rule 12: the decisions of coordinators about conditional writes.
//
// A coordinator reads the key, decides, and checks again when it mints. So a decision is like a read that
// began with the write, and it must also reflect every write that the same actor minted earlier. It need not
// reflect concurrent writes of other coordinators.
#pragma once

#include "nodecore/lab/check/history/visibility.h"

namespace ringmaster::history {

// The read by which the coordinator decided on this write. The other checkers judge that of a refusal like
// any read.
Operation decidingRead(const Operation& write);

// What is wrong with the refusal or acceptance of the write; nothing if it has no condition. ofKey: all
// operations on its key.
std::optional<QString> checkCondition(const Operation& write, const Operations& ofKey,
                                      const Visibility& visibility, const Causality& causality);

} // namespace ringmaster::history
