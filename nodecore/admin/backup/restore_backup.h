// SPDX-License-Identifier: GPL-3.0-or-later
// Sends the keys of a backup to a running cluster. resources/manual/operating/backup.md says what becomes of
// each key.
#pragma once

#include "nodecore/admin/backup/backup_folder.h"
#include "nodecore/admin/backup/index_gap.h"
#include "nodecore/admin/backup/source_survey.h"
#include "nodecore/admin/backup/strict_gap.h"
#include "nodecore/engine/storage/restore/restore_plan.h"

namespace ringmaster {

struct RestoreOptions {
    RestoreMode mode = RestoreMode::Merge;
    QByteArray prefix = {};                                       // only the keys that begin with it
    std::chrono::milliseconds patience = usualPatience;           // while no key can be restored
    std::function<void(int segments, qint64 keys)> progress = {}; // after each segment
    bool addsStrictPrefixes = true; // otherwise keys that are not strict in the cluster become ordinary
    // Only restoreWhole() carries out the following.
    bool prunes = false; // delete the keys that the backup does not have; for RestoreMode::Replace
    bool includesUsers = false;
    std::function<void(qint64 pruned)> pruneProgress = {};
};

struct RestoreReport {
    static constexpr qsizetype mostListed = 10;
    std::map<RestoreOutcome, qint64> keys;
    qint64 expired = 0; // keys that stay absent, because all their saved values have expired
    // Keys that exceed a limit of the cluster, have a damaged copy there, or cannot have their saved kind;
    // the first ones are listed with the reason.
    qint64 refused = 0;
    QList<std::pair<QByteArray, QString>> firstRefused;
    // Why the restore has stopped before the end. It can be repeated: nothing is written twice.
    std::optional<Error> stoppedBy;
    RestoreMode mode = RestoreMode::Merge;
    StrictGap strict = {};
    IndexGap indexes = {};

    bool isComplete() const
    {
        return !stoppedBy && refused == 0 && strict.prefixesOf(RestoredKind::Refused, mode).isEmpty();
    }
    bool hasFoundNoKey() const { return keys.empty() && expired + refused == 0 && !stoppedBy; }
    qint64 count(RestoreOutcome outcome) const { return keys.contains(outcome) ? keys.at(outcome) : 0; }
};

// A backup whose files have all been verified, so that a restore does not begin with one that is damaged.
class VerifiedBackup {
public:
    // number, errors: see BackupFolder::manifest() and verify().
    [[nodiscard]] static Result<VerifiedBackup>
    open(const QString& folder, std::optional<int> number,
         const std::function<void(int segments, qint64 keys)>& progress = {},
         const std::function<bool()>& isInterrupted = {});
    const BackupFolder& folder() const { return m_folder; }
    const Manifest& manifest() const { return m_manifest; }

private:
    VerifiedBackup(BackupFolder folder, Manifest manifest)
        : m_folder(std::move(folder))
        , m_manifest(std::move(manifest))
    {}

    BackupFolder m_folder;
    Manifest m_manifest;
};

// Returns Conflict if the cluster's peer protocol is too old for the backup's values.
[[nodiscard]] Result<void> checkProtocolFor(ClusterPort& port, const SourceSurvey& target,
                                            const VerifiedBackup& backup);
// Restores the strict prefixes, the indexes and the keys of clients, and no reserved key.
RestoreReport restoreBackup(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup,
                            const RestoreOptions& options);
// Replaces the cluster's users, grants and tokens by those of the backup, if it has any. Call this last,
// because the caller's own credentials may be invalid afterwards.
RestoreReport restoreUsers(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup);

} // namespace ringmaster
