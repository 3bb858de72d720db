// SPDX-License-Identifier: GPL-3.0-or-later
// The options of the jobs, and the JobRequest that they make.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/servers/job_request.h"

namespace ringmaster::ctl {

inline const QString usualRedisPort = QStringLiteral("6379");

// --on, --per-server, --zones, --address, --peer-address, --server-folder, --base-port
QList<QCommandLineOption> placementOptions();
QList<QCommandLineOption> storeRemedyOptions(); // --rejoin, --rebuild, --trust-copy
QList<QCommandLineOption> programOptions();     // --bundle, --programs, --installed
QList<QCommandLineOption> jobOptions();         // --dry-run, --yes
QCommandLineOption dryRunOption();
QCommandLineOption setOption();
QCommandLineOption clusterNameOption();
QCommandLineOption sshConfigOption();
QCommandLineOption rollingForceOption();

NodeSettings settingsFrom(const Invocation& in);
// Reads those of the options above that the command has.
[[nodiscard]] Result<JobRequest> requestFrom(const Invocation& in, JobKind kind);
// Nothing unless one of storeRemedyOptions() is set.
std::optional<Result<JobRequest>> rejoinRequestFrom(const Invocation& in);

// True if the command's folder holds a cluster on servers.
bool isOnServers(const Invocation& in);

} // namespace ringmaster::ctl
