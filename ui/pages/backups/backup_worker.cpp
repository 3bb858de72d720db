// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/backups/backup_worker.h"

namespace ringmaster {

BackupWorker::~BackupWorker()
{
    cancel(Stop::AtOnce);
    if (m_thread)
        m_thread->wait();
}

void BackupWorker::cancel(Stop stop)
{
    for (Job& job : m_jobs)
        job.isCancelled = true;
    std::exchange(m_stop, {}).request_stop();
    if (!m_thread)
        return;
    m_thread->requestInterruption();
    if (stop == Stop::AtOnce)
        m_thread->quit(); // ends the event loop in which the job waits, and each later one
}

void BackupWorker::add(Job job)
{
    m_jobs.push_back(std::move(job));
    startNext();
}

void BackupWorker::startNext()
{
    if (m_thread || m_jobs.empty())
        return;
    const ReportProgress report = [this](const BackupProgress& progress) {
        QMetaObject::invokeMethod(this, [this, progress] { Q_EMIT progressed(progress); });
    };
    m_thread.reset(QThread::create(m_jobs.front().work, report));
    connect(m_thread.get(), &QThread::finished, this, [this] {
        m_thread->wait();
        m_thread.reset();
        const Job ended = std::move(m_jobs.front());
        m_jobs.pop_front();
        startNext();
        ended.done();
    });
    m_thread->start();
    if (m_jobs.front().isCancelled)
        m_thread->requestInterruption();
}

} // namespace ringmaster
