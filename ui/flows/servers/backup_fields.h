// SPDX-License-Identifier: GPL-3.0-or-later
// The fields and words of the jobs that schedule backups and rebuild a cluster from one. Pure functions.
#pragma once

#include "ui/flows/servers/job_fields.h"
#include "ui/flows/servers/job_words.h"

namespace ringmaster {

JobFieldSpec specOfBackupField(JobField field);
JobFieldSet scheduleFields();
JobFieldSet rebuildFields();
JobWords rebuildWords(const JobRequest& request);

JobTexts backupTextsOf(const JobRequest& request);
// Returns what is wrong with the text, or nothing. The request has the schedule that the form began with, and
// keeps only what the user has changed.
QString readBackupField(JobField field, const QString& text, JobRequest& request);

// The arguments of ringctl for the request's schedule or backup.
QStringList backupArguments(const JobRequest& request);

} // namespace ringmaster
