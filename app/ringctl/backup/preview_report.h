// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl restore --dry-run.
#pragma once

#include "app/ringctl/backup/backup_parts.h"

namespace ringmaster::ctl {

// Prints what a restore with these options would change.
ExitCode reportPreview(const Invocation& in, const VerifiedBackup& backup, const SourceSurvey& target,
                       RestoreOptions options);

} // namespace ringmaster::ctl
