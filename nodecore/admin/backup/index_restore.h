// SPDX-License-Identifier: GPL-3.0-or-later
// Gives the cluster the indexes of a backup. index_gap.h has the rules.
#pragma once

#include "nodecore/admin/backup/restore_backup.h"

namespace ringmaster {

// Changes nothing. Leaves out what the prefix of the options excludes.
IndexGap findIndexGap(const SourceSurvey& target, const Manifest& saved, const RestoreOptions& options);

// Notes the obstacle of each prefix that the cluster refuses. Does not wait until the indexes are complete.
IndexGap restoreIndexes(ClusterPort& port, const SourceSurvey& target, const Manifest& saved,
                        const RestoreOptions& options);

} // namespace ringmaster
