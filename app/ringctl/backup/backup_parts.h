// SPDX-License-Identifier: GPL-3.0-or-later
// What the commands for backups share.
#pragma once

#include "app/common/interrupt.h"
#include "app/ringctl/parts/command.h"
#include "nodecore/admin/backup/pool_port.h"
#include "nodecore/admin/backup/restore_backup.h"

namespace ringmaster::ctl {

// Reaches the nodes, and stops the work after Ctrl-C.
class InterruptiblePort final : public PoolPort {
public:
    InterruptiblePort()
    {
        QObject::connect(&m_interrupt, &cli::Interrupt::interrupted, [this] { interrupt(); });
    }

private:
    cli::Interrupt m_interrupt;
};

QCommandLineOption backupNumberOption(); // --number
[[nodiscard]] Result<std::optional<int>> backupNumberOf(const Invocation& in);
// Verifies the backup of the first argument and --number, with a progress line.
[[nodiscard]] Result<VerifiedBackup> verifiedBackupOf(const Invocation& in);

// "Backup 3 of the cluster demo, as of <time>: 1200 keys with 1204 siblings, 1.2 MB."
QString backupText(const Manifest& manifest);
// warnings: from StrictGap::warnings().
void warnOfLostStrictness(const QStringList& warnings);
// The missing prefixes, by what the restore does with them.
QJsonObject strictGapJson(const StrictGap& gap, RestoreMode mode);
QJsonObject indexGapJson(const IndexGap& gap, RestoreMode mode);
// Warns of the indexes that are left out. Without --json, also names the added ones.
void reportIndexGap(const Invocation& in, const IndexGap& gap, RestoreMode mode);
// Like fail(), but QuorumNotMet has its exit code.
ExitCode failBackup(const Error& error, bool json);
ExitCode backupExitCodeFor(const Error& error);

Command fetchCommand();
Command restoreCommand();

} // namespace ringmaster::ctl
