// SPDX-License-Identifier: GPL-3.0-or-later
// What the strip above the servers says and offers. Values and pure functions.
#pragma once

#include "nodecore/admin/servers/job_run.h"
#include "ui/flows/servers/job_stages.h"

#include <QCoreApplication>

namespace ringmaster {

enum class BannerAct { Pause, Continue, Retry, GoBack, GiveUp, Finalize, StartAll, Dismiss };

struct JobBanner {
    QString title; // empty: there is nothing to say
    QString hint = {};
    QString text = {};
    bool isProblem = false; // the text
    QList<JobStage> stages = {};
    QList<BannerAct> acts = {};

    Q_DECLARE_TR_FUNCTIONS(JobBanner)
};

// The window's own job at one moment.
struct JobProgress {
    JobRequest request;
    JobRun::State state = JobRun::State::Idle;
    JobPlan plan = {};
    QString problem = {};
};

struct BannerSources {
    std::optional<JobProgress> own = {};
    std::optional<JobRequest> unfinished = {}; // in the cluster's record
    bool isOnServers = false;
    bool awaitsFinalize = false;
    bool areAllDown = false;
    QString whySilent = {}; // no node answers, although some may run
};

JobBanner bannerOf(const BannerSources& from);
QString bannerActWords(BannerAct act);

} // namespace ringmaster
