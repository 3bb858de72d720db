// SPDX-License-Identifier: GPL-3.0-or-later
// All steps of a restore in their order: the keys, the pruning, the users. Blocks like a ClusterPort, and
// runs an event loop while it prunes.
#pragma once

#include "nodecore/admin/backup/restore_backup.h"

namespace ringmaster {

enum class UsersOutcome : quint8 {
    NotInBackup,
    LeftOut, // the options did not ask for them
    Failed,
    Restored,
};

struct RestoreSummary {
    RestoreReport report; // stoppedBy also has a failure of the pruning or of the users
    qint64 pruned = 0;
    UsersOutcome users = UsersOutcome::NotInBackup;
    UsersOutcome alerts = UsersOutcome::NotInBackup; // Their settings are restored with the users.
};

// A step runs only if the steps before it are complete.
RestoreSummary restoreWhole(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup,
                            const RestoreOptions& options);

} // namespace ringmaster
