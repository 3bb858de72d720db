// SPDX-License-Identifier: GPL-3.0-or-later
// A node that refuses its store names the option of ringnode that helps. On a managed cluster, the job Rejoin
// gives that option. Pure.
#pragma once

#include "nodecore/admin/servers/job_request.h"

namespace ringmaster {

// Says what the option does to the data.
QString noteOf(StoreRemedy remedy);

// The refusal to set aside the stores of these nodes while no other member runs.
Result<void> nobodyCouldRefill(const QStringList& nodes);

// said: a message of a node.
bool asksForRejoin(const QString& said);
// True if the node was started with --rejoin, and has found nothing to set aside.
bool declinesRejoin(const QString& said);
// Returns the message, followed by the command for each option that it names.
QString withStoreCommands(const QString& node, const QString& said);

} // namespace ringmaster
