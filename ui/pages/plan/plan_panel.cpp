// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/plan_panel.h"

#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/inspector/scroll_body.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr int panelMargin = 20;
constexpr int progressSteps = 1000;

template <class Widget>
void showText(Widget* widget, const QString& text)
{
    widget->setText(text);
    widget->setVisible(!text.isEmpty());
}

} // namespace

PlanPanel::PlanPanel(const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_heading(makeLabel({}, QStringLiteral("title"), this))
    , m_totals(makeLabel({}, QStringLiteral("secondary"), this))
    , m_progress(new QProgressBar(this))
    , m_verdicts(new SentenceList(theme, {}, this))
    , m_flows(new PlanTable(theme, this))
    , m_steps(new SentenceList(theme, tr("STEPS"), this))
    , m_risks(new SentenceList(theme, tr("RISK"), this))
    , m_estimateHeading(makeLabel(tr("TIME"), QStringLiteral("section"), this))
    , m_estimate(makeLabel({}, QStringLiteral("body"), this))
    , m_proceed(makeButton({}, this, "planProceed"))
    , m_dismiss(makeButton({}, this, "planDismiss"))
    , m_note(makeLabel({}, QStringLiteral("secondary"), this))
{
    setProperty("ground", QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    for (QLabel* label : {m_heading, m_totals, m_estimate, m_note})
        label->setWordWrap(true);
    QVBoxLayout* parts = bareColumn(this, 0);
    parts->addWidget(new ScrollBody(buildBody(), this), 1);
    m_foot = buildFoot();
    parts->addWidget(m_foot);
    connect(m_proceed, &QPushButton::clicked, this, &PlanPanel::proceedAsked);
    connect(m_dismiss, &QPushButton::clicked, this, &PlanPanel::dismissAsked);
    connect(m_steps, &SentenceList::actionAsked, this, &PlanPanel::dropAsked);
}

QWidget* PlanPanel::buildBody()
{
    m_progress->setRange(0, progressSteps);
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Keys that have arrived"));
    m_verdicts->setObjectName(QStringLiteral("planVerdicts"));
    m_flows->setObjectName(QStringLiteral("planFlows"));
    m_flows->setAccessibleName(tr("What moves from which node to which"));
    m_steps->setObjectName(QStringLiteral("planSteps"));
    const auto group = [](QWidget* upper, QWidget* lower) {
        auto* both = new QVBoxLayout;
        both->setSpacing(6);
        both->addWidget(upper);
        both->addWidget(lower);
        return both;
    };
    m_details = new QWidget(this);
    QVBoxLayout* details = bareColumn(m_details, 16);
    details->addWidget(m_flows);
    details->addLayout(group(m_estimateHeading, m_estimate));
    auto* body = new QWidget(this);
    auto* parts = new QVBoxLayout(body);
    parts->setContentsMargins(panelMargin, 14, panelMargin, 14);
    parts->setSpacing(16);
    parts->addLayout(group(m_heading, m_totals));
    for (QWidget* part : std::initializer_list<QWidget*>{m_progress, m_verdicts, m_risks, m_steps, m_details})
        parts->addWidget(part);
    parts->addStretch(1);
    return body;
}

QWidget* PlanPanel::buildFoot()
{
    m_proceed->setProperty("kind", QStringLiteral("primary"));
    m_proceed->setToolTip(tr("Carries out the plan (Ctrl+Return)"));
    auto* foot = new QWidget(this);
    QFrame* rule = makeRule("across", foot);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(m_proceed, 3);
    buttons->addWidget(m_dismiss, 2);
    auto* parts = new QVBoxLayout(foot);
    parts->setContentsMargins(panelMargin, 0, panelMargin, 12);
    parts->setSpacing(10);
    parts->addWidget(rule);
    parts->addLayout(buttons);
    parts->addWidget(m_note);
    return foot;
}

void PlanPanel::setReport(const PlanReport& report)
{
    m_heading->setText(report.heading);
    showText(m_totals, report.totals);
    m_progress->setVisible(report.progress.has_value());
    m_progress->setValue(static_cast<int>(report.progress.value_or(0) * progressSteps));
    m_verdicts->setSentences(report.verdicts);
    m_flows->setFigures(report.flows);
    m_steps->setSentences(report.steps);
    m_risks->setSentences(report.risks);
    m_estimateHeading->setVisible(!report.estimate.isEmpty());
    showText(m_estimate, report.estimate);
    showText(m_proceed, report.proceed);
    m_proceed->setEnabled(report.canProceed);
    showText(m_dismiss, report.dismiss);
    showText(m_note, report.note);
    m_foot->setVisible(!report.dismiss.isEmpty() || !report.note.isEmpty());
}

} // namespace ringmaster
