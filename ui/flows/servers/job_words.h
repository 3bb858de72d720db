// SPDX-License-Identifier: GPL-3.0-or-later
// What the dialog of a job says, and the command of ringctl that does the same. Pure functions.
#pragma once

#include "nodecore/admin/servers/job_request.h"

#include <QCoreApplication>

namespace ringmaster {

struct JobWords {
    QString heading;        // "Retire n2"
    QString explanation;    // what happens, and what stays
    QString act;            // on the button that starts the job
    bool isHarmful = false; // the Return key does not start it

    Q_DECLARE_TR_FUNCTIONS(JobWords)
};

JobWords jobWordsOf(const JobRequest& request);

// Returns the arguments of ringctl. folder: of the cluster on this machine; empty for the default one of a
// cluster that the job makes or adopts.
QStringList jobArguments(const JobRequest& request, const QString& folder);

} // namespace ringmaster
