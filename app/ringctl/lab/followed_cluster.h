// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the cluster of a command that runs for a while.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/client/survey/live_survey.h"

namespace ringmaster::ctl {

// Returns a started survey as soon as it knows the members and the ring. Fails if no node answers, or if
// there is no ring after ten seconds.
ClientResult<std::unique_ptr<LiveSurvey>> followedCluster(const Invocation& in);

// Tells the user on stderr how to remove the keys that a run may have left.
void noteLeftKeys(const QByteArray& prefix);

} // namespace ringmaster::ctl
