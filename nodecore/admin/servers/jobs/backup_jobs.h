// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs Schedule and BackUp. Each server of the schedule has a timer of systemd that runs
// scripts/run_backup.sh. Every ManagedCluster::save() makes the timers fit the record.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

[[nodiscard]] Result<void> planSchedule(ManagedCluster& cluster);
[[nodiscard]] Result<void> planBackup(ManagedCluster& cluster);

// Adds a step that passes on the duty of each server of the schedule that has no member left, also after an
// earlier job, or will have none without the node `retiring`.
void addMoveOfSchedule(ManagedCluster& cluster, const QString& retiring = {});
// Gives the schedule to as many servers as it names, where they can have a timer, and begins their first
// backups. For a step after the installation of the servers.
[[nodiscard]] Result<void> resumeSchedule(ManagedCluster& cluster, BackupSchedule schedule);

// True if the server had no timer when the job began, and needs one.
bool lacksTimer(const ManagedCluster& cluster, const QString& server);
// For a server that has just got lingering. A timer that cannot be set becomes a note.
[[nodiscard]] Result<void> applySchedule(const ManagedCluster& cluster, const QString& server);

} // namespace ringmaster
