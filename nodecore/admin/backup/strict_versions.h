// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the fencing tokens of strict keys rising when a cluster takes over the data of another one, also
// those of keys that the data does not have.
#pragma once

#include "nodecore/admin/backup/source_survey.h"

namespace ringmaster {

// Makes the target skip the numbers up to `highest`, and those that the other cluster can have given out
// since. Fails unless that reaches a majority of each key's primaries.
[[nodiscard]] Result<void> skipStrictVersions(ClusterPort& port, const SourceSurvey& target, qint64 highest);

} // namespace ringmaster
