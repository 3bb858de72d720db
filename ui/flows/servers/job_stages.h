// SPDX-License-Identifier: GPL-3.0-or-later
// The progress of a job for each server or node. Values and pure functions.
#pragma once

#include "nodecore/admin/servers/job_run.h"

namespace ringmaster {

struct JobStage {
    QString subject; // empty for the whole cluster
    int steps = 0;
    int done = 0;
    JobStep::State state = JobStep::State::Waiting;
    friend bool operator==(const JobStage&, const JobStage&) = default;
};

// In the order of each subject's first step.
QList<JobStage> stagesOf(const JobPlan& plan);
// "db1", or "Cluster".
QString subjectWords(const QString& subject);
// "n3: Restart (waits for its hints)", for the first step that runs; empty if none does.
QString runningWords(const JobPlan& plan);

} // namespace ringmaster
