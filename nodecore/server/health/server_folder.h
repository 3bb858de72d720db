// SPDX-License-Identifier: GPL-3.0-or-later
// Reads what a manager and the backups have left around a node on a server, so that the nodes can report it
// without the manager. resources/manual/internals/formats.md describes the files. Calls block.
#pragma once

#include "nodecore/protocol/health/node_report.h"

namespace ringmaster {

// Returns nothing unless the data folder is FOLDER/NODE/data in the folder of a cluster on servers.
std::optional<ServerReport> serverReportAround(const QString& dataFolder, const QString& node);

} // namespace ringmaster
