// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/job_plan_view.h"

#include "ui/flows/servers/long_text.h"
#include "ui/flows/servers/stage_bars.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/text_table.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int mostStepRows = 9;
constexpr int mostNotesHeight = 110;
constexpr int mostProblemHeight = 220;

bool hasBegun(const JobPlan& plan)
{
    return std::ranges::any_of(plan.steps,
                               [](const JobStep& step) { return step.state != JobStep::State::Waiting; });
}

TextRow rowOfStep(const JobStep& step, qsizetype index)
{
    TextCell subject{.text = subjectWords(step.subject), .font = FontRole::Strong};
    if (step.state == JobStep::State::Running) {
        subject.hue = 0;
        subject.sign = NodeSign::Half;
    } else {
        subject.health = step.state == JobStep::State::Done     ? Health::Good
                         : step.state == JobStep::State::Failed ? Health::Bad
                                                                : Health::Unknown;
    }
    const bool showsDetail = step.state == JobStep::State::Running && !step.detail.isEmpty();
    const QString text = showsDetail ? step.text + QStringLiteral(" · ") + step.detail : step.text;
    return {QByteArray::number(index), {subject, {visibleText(text)}}};
}

QString stateOfRun(const JobRun& run)
{
    const JobPlan& plan = run.plan();
    switch (run.state()) {
    case JobRun::State::Idle:
    case JobRun::State::Planning:
        return JobPlanView::tr("Checking…");
    case JobRun::State::Planned:
        return plan.steps.isEmpty()
                   ? JobPlanView::tr("There is nothing to do.")
                   : JobPlanView::tr("The plan has %1. Nothing has changed yet.")
                         .arg(counted(plan.steps.size(), JobPlanView::tr("step"), JobPlanView::tr("steps")));
    case JobRun::State::Running:
        return visibleText(plan.title) + QStringLiteral("…");
    case JobRun::State::Done:
        return JobPlanView::tr("Done.");
    case JobRun::State::Interrupted:
        return JobPlanView::tr("Paused. You can continue now or later.");
    case JobRun::State::Failed:
        break;
    }
    return hasBegun(plan) ? JobPlanView::tr("A step has failed.")
                          : JobPlanView::tr("A check has failed. Nothing was changed.");
}

} // namespace

JobPlanView::JobPlanView(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_state(makeLabel({}, QStringLiteral("strong"), this, "jobState"))
    , m_bars(new StageBars(theme, this))
    , m_steps(new TextTable(theme, {{tr("Where"), 130}, {tr("Step")}}, this))
    , m_notes(new LongText("jobNotes", mostNotesHeight, this))
    , m_problem(new LongText("jobProblem", mostProblemHeight, this))
{
    m_steps->setObjectName(QStringLiteral("jobSteps"));
    m_steps->setAccessibleName(tr("Steps of the job"));
    m_steps->horizontalHeader()->hide();
    QFrame* rule = makeRule("across", this);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 4, 0, 0);
    layout->setSpacing(8);
    for (QWidget* part : std::initializer_list<QWidget*>{rule, m_state, m_bars, m_steps, m_notes, m_problem})
        layout->addWidget(part);
    hide();
}

void JobPlanView::showRun(const JobRun* run)
{
    setVisible(run != nullptr);
    if (run == nullptr)
        return;
    const bool hasFailed = run->state() == JobRun::State::Failed;
    const JobPlan& plan = run->plan();
    QList<TextRow> rows;
    for (const JobStep& step : plan.steps)
        rows.append(rowOfStep(step, rows.size()));
    const auto isOpen = [](const JobStep& step) { return step.state != JobStep::State::Done; };
    const bool isNews = rows != m_steps->rows();
    m_state->setText(stateOfRun(*run));
    m_bars->setStages(hasBegun(plan) ? stagesOf(plan) : QList<JobStage>());
    m_steps->setRows(rows);
    m_steps->fitHeight(hasFailed ? mostStepRows / 2 : mostStepRows);
    m_steps->setVisible(!rows.isEmpty());
    if (const auto next = std::ranges::find_if(plan.steps, isOpen); isNews && next != plan.steps.end())
        m_steps->scrollTo(m_steps->model()->index(static_cast<int>(next - plan.steps.begin()), 0),
                          QAbstractItemView::PositionAtCenter);
    m_notes->setText(hasFailed ? QString() : plan.notes.join(u'\n'), QStringLiteral("body"));
    m_problem->setText(hasFailed ? run->problem().message : QString(), QStringLiteral("bad"));
}

} // namespace ringmaster
