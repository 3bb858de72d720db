// SPDX-License-Identifier: GPL-3.0-or-later
// The jobs Schedule and BackUp. A timer of systemd on one server runs scripts/run_backup.sh.
#pragma once

#include "nodecore/admin/servers/jobs/managed_cluster.h"

namespace ringmaster {

// Returns BackupSchedule::when as systemd's OnCalendar, or fails with examples.
[[nodiscard]] Result<QString> calendarOf(const QString& when);

[[nodiscard]] Result<void> planSchedule(ManagedCluster& cluster);
[[nodiscard]] Result<void> planBackup(ManagedCluster& cluster);

// If the backups run on the server of this node, and no other node is there, adds a step that moves them.
void addMoveOfSchedule(ManagedCluster& cluster, const NodeRecord& retiring);
// Sets the server's timer, or removes it if the record names another server.
[[nodiscard]] Result<void> applySchedule(const ManagedCluster& cluster, const QString& server);

} // namespace ringmaster
