// SPDX-License-Identifier: GPL-3.0-or-later
// The conditions of "wait" and "expect" that ask the nodes. Each function looks once.
#pragma once

#include "nodecore/lab/scenario/run_cluster.h"
#include "nodecore/lab/scenario/write_load.h"

namespace ringmaster::scenario {

// The node's copy of the statement's key is what the statement says.
void checkCopy(RunCluster& cluster, const Statement& statement, const QString& node, const Done& done);
void checkHoldsKeys(RunCluster& cluster, const QString& node, const Done& done);
void checkKeepsHint(RunCluster& cluster, const QString& node, const QString& owner, const Done& done);
// The observer sees all these members up, or none of them.
void checkView(RunCluster& cluster, const QString& observer, const QStringList& members, bool areUp,
               const Done& done);
void checkAllUp(RunCluster& cluster, const Done& done);
void checkNoHints(RunCluster& cluster, const Done& done);
void checkNoWriteLost(RunCluster& cluster, const WriteLoad& load, const Done& done);

} // namespace ringmaster::scenario
