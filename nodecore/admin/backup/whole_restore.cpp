// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/backup/whole_restore.h"

#include "nodecore/admin/bulk/key_remover.h"
#include "nodecore/base/reserved_keys.h"

#include <QEventLoop>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int keysPerPrunedPage = 1000;
static_assert(keysPerPrunedPage <= KeyRemover::maxInFlight);

// Returns the sorted hashes of the keys with a value. Of two keys with one hash, none is pruned.
Result<std::vector<size_t>> savedKeyHashes(const VerifiedBackup& backup)
{
    std::vector<size_t> hashes;
    const Result<void> read = backup.folder().forEachRecordWithValue(
        backup.manifest().segments,
        [&hashes](const SetRecord& record) { hashes.push_back(qHash(record.key.bytes())); });
    if (!read)
        return tl::make_unexpected(read.error());
    std::ranges::sort(hashes);
    return hashes;
}

// Deletes the keys that the backup does not have, a page at a time. Never deletes a reserved key.
class PruneRun : public QObject {
public:
    PruneRun(const ClusterPort& port, const QList<QUrl>& nodes, std::vector<size_t> saved,
             const RestoreOptions& options)
        : m_port(port)
        , m_options(options)
        , m_saved(std::move(saved))
        , m_client(nodes)
        , m_remover(nodes)
    {
        connect(&m_remover, &KeyRemover::keyRemoved, this, &PruneRun::advance);
        connect(&m_remover, &KeyRemover::keyFailed, this,
                [this](const QByteArray& key, const ClientError& why) {
                    m_error = {ErrorCode::Unavailable,
                               u"%1: %2"_s.arg(QString::fromUtf8(key.toPercentEncoding(":/ ")), why.message)};
                    advance();
                });
    }

    // Returns why the run has stopped before the end.
    std::optional<Error> run()
    {
        listPage();
        m_loop.exec();
        return m_error;
    }
    qint64 pruned() const { return m_remover.removed(); }

private:
    void listPage()
    {
        m_client.keys(m_options.prefix, m_cursor, keysPerPrunedPage, this,
                      [this](const ClientResult<ClientKeysPage>& page) {
                          if (page)
                              removeUnsaved(*page);
                          else
                              m_error = {ErrorCode::Unavailable, page.error().message};
                          advance();
                      });
    }

    void removeUnsaved(const ClientKeysPage& page)
    {
        m_cursor = page.nextCursor;
        for (const QByteArray& key : page.keys) {
            if (!isReservedKey(key) && !std::ranges::binary_search(m_saved, qHash(key)))
                m_remover.add({key});
        }
    }

    void advance()
    {
        if (!m_remover.isIdle())
            return;
        if (m_options.pruneProgress)
            m_options.pruneProgress(pruned());
        if (!m_error && !m_cursor.isEmpty() && m_port.isInterrupted())
            m_error = {ErrorCode::Unavailable, u"Interrupted."_s};
        if (m_error || m_cursor.isEmpty())
            m_loop.quit();
        else
            listPage();
    }

    const ClusterPort& m_port;
    const RestoreOptions& m_options;
    const std::vector<size_t> m_saved;
    NodeClient m_client;
    KeyRemover m_remover;
    QEventLoop m_loop;
    QString m_cursor;
    std::optional<Error> m_error;
};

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
    PruneRun run(port, nodes, std::move(*saved), options);
    summary.report.stoppedBy = run.run();
    summary.pruned = run.pruned();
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
