// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/job_stages.h"

#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

QList<JobStage> stagesOf(const JobPlan& plan)
{
    using State = JobStep::State;
    QList<JobStage> stages;
    for (const JobStep& step : plan.steps) {
        const auto found = std::ranges::find(stages, step.subject, &JobStage::subject);
        JobStage& stage =
            found == stages.end() ? stages.emplace_back(JobStage{.subject = step.subject}) : *found;
        ++stage.steps;
        stage.done += step.state == State::Done ? 1 : 0;
        if (step.state == State::Failed || (step.state == State::Running && stage.state != State::Failed))
            stage.state = step.state;
    }
    for (JobStage& stage : stages) {
        if (stage.done == stage.steps)
            stage.state = State::Done;
    }
    return stages;
}

QString subjectWords(const QString& subject)
{
    return subject.isEmpty() ? QCoreApplication::translate("JobStage", "Cluster") : visibleText(subject);
}

QString runningWords(const JobPlan& plan)
{
    const auto step = std::ranges::find(plan.steps, JobStep::State::Running, &JobStep::state);
    if (step == plan.steps.end())
        return {};
    QString words = step->subject.isEmpty() ? step->text : step->subject + QStringLiteral(": ") + step->text;
    if (!step->detail.isEmpty())
        words += QStringLiteral(" · ") + step->detail;
    return visibleText(words);
}

} // namespace ringmaster
