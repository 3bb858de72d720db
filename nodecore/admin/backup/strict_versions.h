// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the fencing tokens of strict keys rising across a restore, also those of keys that the backup does
// not have.
#pragma once

#include "nodecore/admin/backup/manifest.h"
#include "nodecore/admin/backup/source_survey.h"

namespace ringmaster {

// If the target does not know the numbers of the backup's cluster, makes it skip them, and those that this
// cluster can have given out since. Fails unless that reaches a majority of each key's primaries.
[[nodiscard]] Result<void> skipSavedVersions(ClusterPort& port, const SourceSurvey& target,
                                             const Manifest& saved);

} // namespace ringmaster
