// SPDX-License-Identifier: GPL-3.0-or-later
// The fields of each job's form, and the way between their texts and a JobRequest. Pure functions.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/base/result.h"

#include <QCoreApplication>

namespace ringmaster {

enum class JobField {
    Cluster,
    Servers,
    PerServer,
    Zones,
    Addresses,
    PeerAddresses,
    ServerFolder,
    BasePort,
    Bundle,
    Installed,
    Authority,
    SshConfig,
    Faults,
    Settings,
    Command,
    Reboot,
    Force,
    ForceRestart,
    ForceDestroy,
    Scheduled,
    When,
    Keep,
    BackupServers,
    HandTo,
    BackupFolder,
    BackupNumber,
};

struct JobFieldSpec {
    enum class Input { Line, Settings, Flag, File, Folder };
    const char* name; // of its widget
    Input input;
    QString label;
    QString hint = {}; // what an empty field means

    Q_DECLARE_TR_FUNCTIONS(JobFieldSpec)
};

struct JobFieldSet {
    QList<JobField> main = {};
    QList<JobField> options = {}; // folded away at first
};

// What the user has typed. A flag is set if its text is not empty.
using JobTexts = QMap<JobField, QString>;

struct JobFieldError {
    JobField field;
    QString message;
};

JobFieldSpec specOf(JobField field, const JobRequest& request);
JobFieldSet fieldsOf(const JobRequest& request);

JobTexts textsOf(const JobRequest& request);
// Returns `request` with the values of its kind's fields. Checks only the form of the texts; the job's plan
// checks their meaning. The field Settings has no text: `request` has all settings that the nodes are to
// have, and the result those that differ from the `present` ones.
[[nodiscard]] std::expected<JobRequest, JobFieldError> requestFrom(JobRequest request, const JobTexts& texts,
                                                                   const NodeSettings& present);

QString namesOfTargets(const JobRequest& request); // "db4 and db5"
QStringList wordsInField(const QString& text);
QString pathInField(const QString& text);
// Returns what is wrong with the text, or nothing. An empty text leaves the count as it is.
QString readCount(const QString& text, int least, int most, int& count);

} // namespace ringmaster
