// SPDX-License-Identifier: GPL-3.0-or-later
// The right column of the page Plan: risks, steps, and on demand flows and estimate, above the buttons that
// decide.
#pragma once

#include "ui/pages/plan/plan_report.h"

class QProgressBar;

namespace ringmaster {

class PlanPanel : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the panel.
    PlanPanel(const Theme& theme, QWidget* parent);
    void setReport(const PlanReport& report);
    void showDetails(bool isShown) { m_details->setVisible(isShown); }

Q_SIGNALS:
    void proceedAsked();
    void dismissAsked();
    void dropAsked(qsizetype step);

private:
    QWidget* buildBody();
    QWidget* buildFoot();

    QLabel* m_heading;
    QLabel* m_totals;
    QProgressBar* m_progress;
    SentenceList* m_verdicts;
    PlanTable* m_flows;
    SentenceList* m_steps;
    SentenceList* m_risks;
    QLabel* m_estimateHeading;
    QLabel* m_estimate;
    QPushButton* m_proceed;
    QPushButton* m_dismiss;
    QLabel* m_note;
    QWidget* m_details = nullptr;
    QWidget* m_foot = nullptr;
};

} // namespace ringmaster
