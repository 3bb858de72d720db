// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a job as a command: shows its plan, asks for confirmation, and reports each step.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/servers/job_request.h"

namespace ringmaster::ctl {

// What a command adds to the report of a job that is done.
struct JobReport {
    QJsonObject json = {};
    QString text = {};
};
using JobReporter = std::function<JobReport(const QString& folder)>;

// On the cluster in the command's folder. Reports the request's error, if it is one.
ExitCode runJob(const Invocation& in, const Result<JobRequest>& request, const JobReporter& reporter = {});
// kind: Add or Replace, with --on.
ExitCode runJobOnNewServers(const Invocation& in, JobKind kind);
// For Create and Adopt. Without --dir, the folder is named after the cluster.
ExitCode createOnServers(const Invocation& in, Result<JobRequest> request);

// "--dir shop", for commands in advice.
QString dirArgument(const QString& folder);
// Like fail(), with the exit code 3 for something that does not exist.
ExitCode failJob(const Error& error, bool json);

} // namespace ringmaster::ctl
