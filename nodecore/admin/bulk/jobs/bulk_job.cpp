// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/jobs/bulk_job.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

double shareOf(qint64 done, qint64 all)
{
    return all > 0 ? std::min(static_cast<double>(done) / static_cast<double>(all), 1.0) : 0;
}

BulkJob::BulkJob(const QList<QUrl>& nodes, BulkOptions options)
    : m_nodes(nodes)
    , m_options(options)
    , m_client(nodes)
    , m_retries(options.patience)
{
    connect(&m_retries, &Retries::waiting, this, &BulkJob::retrying);
}

void BulkJob::begin()
{
    if (!needsLimits()) {
        QMetaObject::invokeMethod(this, &BulkJob::start, Qt::QueuedConnection);
        return;
    }
    askWriteLimits(m_client, this, [this](const WriteLimits& limits) {
        m_limits = limits;
        start();
    });
}

void BulkJob::start()
{
    if (m_isStopped)
        return;
    m_phase = Phase::Open;
    open();
    advance();
}

void BulkJob::cancel()
{
    if (isFinished())
        return;
    m_report.isCancelled = true;
    stop();
}

void BulkJob::stop()
{
    if (!std::exchange(m_isStopped, true) && m_phase == Phase::Open)
        closeInput();
    m_retries.cancel();
    advance();
}

void BulkJob::stopFor(const ClientError& problem)
{
    if (!m_report.problem)
        m_report.problem = problem;
    stop();
}

void BulkJob::addFailure(const BulkFailure& failure)
{
    ++m_report.failed;
    if (m_report.failures.size() < BulkReport::mostNamed)
        m_report.failures.append(failure);
    Q_EMIT failed(failure);
}

// One step serves all that has ended in a turn of the event loop, so the next requests share a batch.
void BulkJob::advance()
{
    if (!std::exchange(m_isStepDue, true))
        QMetaObject::invokeMethod(this, &BulkJob::step, Qt::QueuedConnection);
}

void BulkJob::step()
{
    m_isStepDue = false;
    if (isFinished() || (m_phase == Phase::New && !m_isStopped))
        return;
    if (m_phase == Phase::Open) {
        const bool hasMore = !m_isStopped && beginMore();
        m_report.share = share();
        Q_EMIT progressed();
        if ((hasMore && !m_isStopped) || !isIdle())
            return;
        conclude();
    }
    m_phase = Phase::Finished;
    Q_EMIT finished();
}

} // namespace ringmaster
