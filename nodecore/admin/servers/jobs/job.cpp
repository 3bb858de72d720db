// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/jobs/job.h"

#include "nodecore/admin/servers/server_agent.h"

#include <QTimer>

namespace ringmaster {

using namespace Qt::StringLiterals;

Step::Step(Job& job, qsizetype index)
    : m_job(job)
    , m_index(index)
{}

void Step::report(const QString& detail) const
{
    m_job.update(m_index, JobStep::State::Running, detail);
}

bool Step::pause(std::chrono::milliseconds time) const
{
    const auto wait = [time](QObject* context, auto done) {
        QTimer::singleShot(time, context, [done] { done(true); });
    };
    return m_job.await<bool>(wait).has_value();
}

Job::Job(JobRequest jobRequest, std::stop_token jobStop, std::function<void(const JobPlan&)> onChange)
    : request(std::move(jobRequest))
    , stop(std::move(jobStop))
    , m_onChange(std::move(onChange))
{}

void Job::add(Task task)
{
    addTogether({std::move(task)});
}

void Job::addTogether(QList<Task> tasks)
{
    if (tasks.isEmpty())
        return;
    const std::lock_guard lock(m_mutex);
    QList<Work>& stage = m_stages.emplace_back();
    for (Task& task : tasks) {
        m_plan.steps.append({.subject = task.subject, .text = task.text});
        stage.append(std::move(task.work));
    }
}

void Job::addNote(const QString& note)
{
    const std::lock_guard lock(m_mutex);
    if (!m_plan.notes.contains(note))
        m_plan.notes.append(note);
}

JobPlan Job::plan() const
{
    const std::lock_guard lock(m_mutex);
    JobPlan titled = m_plan;
    titled.title = titleOf(request);
    return titled;
}

Result<void> Job::run()
{
    qsizetype first = 0;
    while (!m_stages.isEmpty()) {
        const QList<Work> stage = m_stages.takeFirst();
        if (stop.stop_requested())
            return jobInterrupted();
        std::vector<Result<void>> results(stage.size());
        const auto runStep = [&](qsizetype index) {
            using enum JobStep::State;
            update(first + index, Running);
            results[index] = stage.at(index)(Step(*this, first + index));
            update(first + index, results[index] ? Done : stop.stop_requested() ? Waiting : Failed);
        };
        if (stage.size() == 1)
            runStep(0); // on this thread, to which the planner's objects belong
        else
            inParallel(stage.size(), runStep);
        QStringList problems;
        for (const Result<void>& result : results) {
            if (!result)
                problems.append(result.error().message);
        }
        if (!problems.isEmpty())
            return allOf(problems);
        first += stage.size();
    }
    return {};
}

ClientError Job::interruptedCall()
{
    ClientError error;
    error.message = jobInterrupted().error().message;
    return error;
}

void Job::update(qsizetype index, JobStep::State state, const QString& detail)
{
    const std::lock_guard lock(m_mutex);
    JobStep& step = m_plan.steps[index];
    if (step.state == state && step.detail == detail)
        return;
    step.state = state;
    step.detail = detail;
    m_plan.title = titleOf(request);
    m_onChange(m_plan);
}

std::unexpected<Error> jobInterrupted()
{
    return failure(ErrorCode::DeadlinePassed, u"The job was interrupted."_s);
}

Result<void> allOf(const QStringList& problems, ErrorCode code)
{
    QStringList distinct = problems;
    distinct.removeAll(QString());
    distinct.removeDuplicates();
    if (distinct.isEmpty())
        return {};
    return failure(code, distinct.join(u"\n\n"_s));
}

} // namespace ringmaster
