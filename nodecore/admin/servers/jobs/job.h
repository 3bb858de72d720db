// SPDX-License-Identifier: GPL-3.0-or-later
// The steps of one job. A planner adds them, and changes nothing itself; run() then carries them out. All of
// it blocks, and belongs on a thread of its own.
#pragma once

#include "nodecore/admin/servers/job_run.h"
#include "nodecore/client/node_client.h"

#include <QEventLoop>

#include <mutex>

namespace ringmaster {

class Job;

// What a running step can do besides its work.
class Step {
public:
    Step(Job& job, qsizetype index);

    void report(const QString& detail) const;
    // Returns false if the job is interrupted.
    [[nodiscard]] bool pause(std::chrono::milliseconds time = std::chrono::milliseconds(100)) const;
    const Job& job() const { return m_job; }

private:
    Job& m_job;
    qsizetype m_index;
};

class Job {
public:
    using Work = std::function<Result<void>(const Step&)>;
    struct Task {
        QString subject;
        QString text;
        Work work;
    };

    // onChange: called on any thread, with the plan and its progress.
    Job(JobRequest jobRequest, std::stop_token jobStop, std::function<void(const JobPlan&)> onChange);

    void add(Task task);
    // These run at the same time, so none may change what another one reads. All end before the next step.
    void addTogether(QList<Task> tasks);
    void addNote(const QString& note);
    bool hasSteps() const { return !m_stages.isEmpty(); }
    JobPlan plan() const;

    // Stops at the first step that fails. A step that runs alone may add further steps.
    [[nodiscard]] Result<void> run();

    // Calls start(context, callback) of an asynchronous call, and returns its answer, or an error as soon as
    // the job is interrupted.
    template <class T, class Start>
    ClientResult<T> await(Start start) const
    {
        ClientResult<T> result = std::unexpected(interruptedCall());
        bool hasAnswer = false;
        QEventLoop loop;
        const std::stop_callback onStop(
            stop, [&loop] { QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection); });
        start(&loop, [&](ClientResult<T> answer) {
            if (!std::exchange(hasAnswer, true))
                result = std::move(answer);
            loop.quit();
        });
        if (!hasAnswer)
            loop.exec();
        return result;
    }

    JobRequest request;
    JobWaits waits;
    const std::stop_token stop;

private:
    friend class Step;
    static ClientError interruptedCall();
    void update(qsizetype index, JobStep::State state, const QString& detail = {});

    std::function<void(const JobPlan&)> m_onChange;
    QList<QList<Work>> m_stages;
    mutable std::mutex m_mutex; // guards m_plan
    JobPlan m_plan;
};

std::unexpected<Error> jobInterrupted();
// Succeeds if there are no problems; otherwise they become the paragraphs of one error.
[[nodiscard]] Result<void> allOf(const QStringList& problems, ErrorCode code = ErrorCode::Unavailable);

} // namespace ringmaster
