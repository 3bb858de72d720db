// SPDX-License-Identifier: GPL-3.0-or-later
// The plan of a job with the state of each step, its notes, and why it has failed.
#pragma once

#include "nodecore/admin/servers/job_run.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QLabel;

namespace ringmaster {

class LongText;
class StageBars;
class TextTable;

class JobPlanView : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the view.
    JobPlanView(const Theme& theme, QWidget* parent);

    // run: null hides the view.
    void showRun(const JobRun* run);

private:
    QLabel* m_state;
    StageBars* m_bars;
    TextTable* m_steps;
    LongText* m_notes;
    LongText* m_problem;
};

} // namespace ringmaster
