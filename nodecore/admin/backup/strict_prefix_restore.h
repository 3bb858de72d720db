// SPDX-License-Identifier: GPL-3.0-or-later
// The first step of a restore: gives the cluster the strict prefixes of the backup. strict_gap.h has the
// rules.
#pragma once

#include "nodecore/admin/backup/restore_backup.h"
#include "nodecore/admin/backup/strict_gap.h"

namespace ringmaster {

// Asks no node, so no prefix has an obstacle yet. Leaves out what the prefix of the options excludes.
[[nodiscard]] Result<StrictGap> findStrictGap(const SourceSurvey& target, const VerifiedBackup& backup,
                                              const RestoreOptions& options);

// Adds the prefixes that are to become strict, and notes the obstacle of each that the cluster refuses.
void addMissingPrefixes(ClusterPort& port, const SourceSurvey& target, const RestoreOptions& options,
                        StrictGap& gap);

} // namespace ringmaster
