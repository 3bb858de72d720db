// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the jobs of backup_jobs.h off the GUI thread. They run one after the other, because each locks the
// folder. All calls, signals and callbacks are on the GUI thread.
#pragma once

#include "ui/pages/backups/backup_jobs.h"

#include <QThread>

#include <deque>
#include <stop_token>

namespace ringmaster {

class BackupWorker : public QObject {
    Q_OBJECT
public:
    enum class Stop : quint8 {
        AfterAnswers, // the job waits for the requests under way, so that it can count what they wrote
        AtOnce,
    };

    using QObject::QObject;
    // Stops the running job at once, and waits for its thread. Calls no callback.
    ~BackupWorker() override;

    // Calls job(report) on another thread, and then done with its result, also after cancel(). The job must
    // own all that it uses.
    template <class T>
    void run(std::function<Result<T>(const ReportProgress&)> job, std::function<void(const Result<T>&)> done)
    {
        const auto result = std::make_shared<Result<T>>();
        add({.work = [result, job = std::move(job)](const ReportProgress& report) { *result = job(report); },
             .done = [result, done = std::move(done)] { done(*result); }});
    }
    // Concerns the running job and those that wait.
    void cancel(Stop stop);
    // For a job that waits for a server. The next cancel() requests its stop.
    std::stop_token stopToken() const { return m_stop.get_token(); }

Q_SIGNALS:
    void progressed(const ringmaster::BackupProgress& progress);

private:
    struct Job {
        std::function<void(const ReportProgress&)> work;
        std::function<void()> done;
        bool isCancelled = false;
    };

    void add(Job job);
    void startNext();

    std::deque<Job> m_jobs; // the first one runs if there is a thread
    std::unique_ptr<QThread> m_thread;
    std::stop_source m_stop;
};

} // namespace ringmaster
