// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/delete_job.h"

#include <utility>

namespace ringmaster {

DeleteJob::DeleteJob(const QList<QUrl>& nodes, std::unique_ptr<KeySource> keys, BulkOptions options)
    : KeyJob(nodes, std::move(keys), options)
    , m_remover(nodes, retries(), options.isDryRun ? Writes::None : Writes::Real)
{
    connect(&m_remover, &KeyRemover::keySpared, this, &DeleteJob::advance);
    connect(&m_remover, &KeyRemover::aboutToRemove, this,
            [this](const RemovedKey& removed) { Q_EMIT receiptGrew(receiptLine(removed)); });
    connect(&m_remover, &KeyRemover::keyFailed, this, &DeleteJob::keyFailed);
    connect(&m_remover, &KeyRemover::keyRemoved, this, [this] {
        m_failuresInRow = 0;
        ++tally().done;
        advance();
    });
}

void DeleteJob::add(const KeyToRemove& key)
{
    if (const Result<void> allowed = limits().checkKey(key.key))
        m_remover.add(key);
    else
        keyFailed(key.key, refusalOf(allowed.error()));
}

void DeleteJob::keyFailed(const QByteArray& key, const ClientError& error)
{
    addFailure({.key = key, .error = error});
    if (++m_failuresInRow >= mostFailuresInRow || !options().keepsGoing)
        stop();
    advance();
}

} // namespace ringmaster
