// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the backups that a server keeps into a folder of this machine, over ssh. It needs no running node,
// and changes nothing on the server. Blocks.
#pragma once

#include "nodecore/admin/backup/manifest.h"
#include "nodecore/admin/servers/server_agent.h"

namespace ringmaster {

struct FetchReport {
    Manifest newest;  // of the folder, afterwards
    int fetched = 0;  // backups
    int leftOut = 0;  // those that the folder lacks, and that are older than its newest
    qint64 bytes = 0; // of the new data files
};

// Called with the bytes that have arrived, and with all that are to come.
using FetchProgress = std::function<void(qint64 bytes, qint64 total)>;

// Adds the server's backups that are newer than those of the folder, with the folder's next numbers, and a
// copy of the record. So a folder may collect the backups of several servers. It copies only the data that
// the folder lacks, checks each file's checksum, and deletes no backup. After a failure, the next call
// continues. Fails with Absent if the server has no backup, and with Conflict if the folder is another
// cluster's.
[[nodiscard]] Result<FetchReport> fetchBackups(const ServerAgent& server, const QString& folder,
                                               const FetchProgress& progress = {});

} // namespace ringmaster
