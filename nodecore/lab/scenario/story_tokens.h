// SPDX-License-Identifier: GPL-3.0-or-later
// The tokens of a temporary cluster: few enough to see each range, and the same in every run. Pure.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/lab/scenario/script.h"

namespace ringmaster::scenario {

// Returns the tokens of each node. The walk of every key that is not "anywhere" meets the nodes in this
// order, so that A is n1, B is n2, and so on.
QList<QList<Slot>> storyTokens(const QList<ScriptKey>& keys, int nodes);

// Returns the tokens of one more node, each in the middle of a large range.
QList<Slot> joinerTokens(const QList<QList<Slot>>& tokens);

} // namespace ringmaster::scenario
