// SPDX-License-Identifier: GPL-3.0-or-later
// A row of bars, one for each stage of a job, with the stage's name below it.
#pragma once

#include "ui/flows/servers/job_stages.h"
#include "ui/theme/theme.h"

#include <QWidget>

namespace ringmaster {

class StageBars : public QWidget {
public:
    // theme: must outlive the bars.
    StageBars(const Theme& theme, QWidget* parent);

    // Without stages the bars hide.
    void setStages(const QList<JobStage>& stages);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Theme& m_theme;
    QList<JobStage> m_stages;
};

} // namespace ringmaster
