// SPDX-License-Identifier: GPL-3.0-or-later
// What the pages Servers and Backups both say of a schedule.
#pragma once

#include "nodecore/admin/servers/backup_schedule.h"

namespace ringmaster {

// "Every day at 03:00 on db1, 14 kept."
QString scheduleSentence(const std::optional<BackupSchedule>& schedule);

} // namespace ringmaster
