// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps this machine's record in step with the servers' copies, which a job on another machine may have
// changed.
#pragma once

#include "nodecore/admin/servers/server_findings.h"
#include "nodecore/admin/servers/server_shell.h"
#include "nodecore/io/sqlite/folder/store_lock.h"

namespace ringmaster {

// Replaces the record by the server's copy if that is news. Keeps the fields of this machine, and the
// revocations of both. Fails only if a newer release has written the copy.
[[nodiscard]] Result<void> takeNewerCopy(ClusterRecord& record, const ServerFindings& found);
// The same for the record in the folder, unless a job runs there. Returns the record afterwards.
ClusterRecord keepNewerCopy(const QString& folder, ClusterRecord record, const ServerFindings& found);

enum class Look {
    AllServers,        // waits for each
    AlsoFormerServers, // and for a few seconds for those with leftovers, which may be gone for good
    ForRecord,         // for a few seconds after the first answer
};
// Looks at the servers side by side, and takes the newest record. Blocks.
QMap<QString, ServerFindings> lookAtServers(ServerShell& shell, const QString& folder, ClusterRecord& record,
                                            Look look = Look::AllServers);

// Whoever writes the record holds this lock. Fails with Conflict while a job runs. REQUIRES: the folder
// exists.
[[nodiscard]] Result<std::unique_ptr<StoreLock>> lockClusterFolder(const QString& folder);

} // namespace ringmaster
