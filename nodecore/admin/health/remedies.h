// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the remedy of a finding into what a manager runs. The command and the button come from here. Pure.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/protocol/health/finding.h"

namespace ringmaster {

// Returns nothing if the remedy is no job: an act on nodes, the acceptance of a loss, or only advice. The
// request lacks the servers that the operator must name; see sparesFor().
std::optional<JobRequest> jobFor(const Remedy& remedy);
// How many servers the operator must name for the job.
int sparesFor(const Remedy& remedy);
// The arguments of ringctl, without --dir; empty if there is no command. A word in capitals stands for what
// the operator must fill in: SPARE for the spare servers, with commas.
QStringList commandFor(const Remedy& remedy);
// For a button: "Replace both", "Back up now"; empty if there is no command.
QString labelFor(const Remedy& remedy);

} // namespace ringmaster
