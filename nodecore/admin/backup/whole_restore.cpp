// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/whole_restore.h"

#include "nodecore/admin/bulk/jobs/delete_job.h"
#include "nodecore/base/reserved_keys.h"

#include <QEventLoop>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Returns the sorted hashes of the keys with a value. Of two keys with one hash, none is pruned.
Result<std::vector<size_t>> savedKeyHashes(const VerifiedBackup& backup)
{
    std::vector<size_t> hashes;
    const Result<void> read = backup.folder().forEachRecordWithValue(
        backup.manifest().segments,
        [&hashes](const SetRecord& record) { hashes.push_back(qHash(record.key.bytes())); });
    if (!read)
        return std::unexpected(read.error());
    std::ranges::sort(hashes);
    return hashes;
}

std::optional<Error> whyIncomplete(const BulkReport& report)
{
    if (report.isCancelled)
        return Error{ErrorCode::Unavailable, u"Interrupted."_s};
    if (report.problem)
        return Error{ErrorCode::Unavailable, report.problem->message};
    if (report.failures.isEmpty())
        return std::nullopt;
    const BulkFailure& first = report.failures.first();
    return Error{ErrorCode::Unavailable,
                 u"%1: %2"_s.arg(QString::fromUtf8(first.key.toPercentEncoding(":/ ")), first.error.message)};
}

// Deletes the keys that the backup does not have. Never deletes a reserved key.
void pruneKeys(const ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup,
               const RestoreOptions& options, RestoreSummary& summary)
{
    Result<std::vector<size_t>> saved = savedKeyHashes(backup);
    if (!saved || port.isInterrupted()) {
        summary.report.stoppedBy = saved ? Error{ErrorCode::Unavailable, u"Interrupted."_s} : saved.error();
        return;
    }
    QList<QUrl> nodes;
    for (const SourceSurvey::Source& source : target.sources)
        nodes.append(source.url);
    const auto isUnsaved = [&saved](const QByteArray& key) {
        return !isReservedKey(key) && !std::ranges::binary_search(*saved, qHash(key));
    };
    DeleteJob job(nodes, keysFrom(PrefixListing{.prefix = options.prefix, .isWanted = isUnsaved}),
                  {.patience = options.patience, .keepsGoing = false});
    const auto look = [&] {
        if (options.pruneProgress)
            options.pruneProgress(job.report().done);
        if (port.isInterrupted() && !job.report().isCancelled)
            job.cancel();
    };
    QEventLoop loop;
    QObject::connect(&job, &BulkJob::progressed, &loop, look);
    QObject::connect(&job, &BulkJob::retrying, &loop, look, Qt::QueuedConnection);
    QObject::connect(&job, &BulkJob::finished, &loop, &QEventLoop::quit);
    job.begin();
    loop.exec();
    summary.report.stoppedBy = whyIncomplete(job.report());
    summary.pruned = job.report().done;
}

// Adds a failure to the report of the keys.
UsersOutcome restoreUsersAfter(RestoreReport& report, ClusterPort& port, const SourceSurvey& target,
                               const VerifiedBackup& backup)
{
    if (!report.stoppedBy) {
        const RestoreReport users = restoreUsers(port, target, backup);
        report.stoppedBy = users.stoppedBy;
        if (users.refused > 0)
            report.stoppedBy =
                Error{ErrorCode::Conflict, u"The users: "_s + users.firstRefused.first().second};
    }
    return report.stoppedBy ? UsersOutcome::Failed : UsersOutcome::Restored;
}

} // namespace

RestoreSummary restoreWhole(ClusterPort& port, const SourceSurvey& target, const VerifiedBackup& backup,
                            const RestoreOptions& options)
{
    RestoreSummary summary{.report = restoreBackup(port, target, backup, options)};
    if (options.prunes && !summary.report.stoppedBy)
        pruneKeys(port, target, backup, options, summary);
    // Last, because the caller's credentials may be among those that go.
    const Manifest& manifest = backup.manifest();
    const UsersOutcome outcome = options.includesUsers && manifest.counts().reserved > 0
                                     ? restoreUsersAfter(summary.report, port, target, backup)
                                     : UsersOutcome::LeftOut;
    if (manifest.hasUsers())
        summary.users = outcome;
    if (manifest.hasAlerts())
        summary.alerts = outcome;
    return summary;
}

} // namespace ringmaster
