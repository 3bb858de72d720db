// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a BulkJob in a terminal: its progress, and its first retry. Ctrl-C cancels it.
#pragma once

#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/admin/bulk/jobs/bulk_job.h"

namespace ringmaster::ctl {

// when: begins the help, as in "With --prefix: "; may be empty.
QCommandLineOption retryOption(const QString& when = {});
// From --retry-seconds and --dry-run. Returns Malformed.
[[nodiscard]] Result<BulkOptions> bulkOptionsOf(const Invocation& in);

class BulkRun {
public:
    // verb: "importing". job: must outlive this object.
    BulkRun(BulkJob& job, QString verb);

    // Begins the job, and waits for its end.
    void run();
    // The same for a job that may block on a pipe, where it would not see a signal. A signal ends the
    // program.
    void runWithoutCancel();
    void setVerb(const QString& verb) { m_verb = verb; }
    // Prints a line to stderr, above the progress.
    void note(const QString& line);
    double seconds() const { return m_progress.seconds(); }
    QString secondsText() const { return QString::number(seconds(), 'f', 1); }

private:
    void showProgress();

    BulkJob& m_job;
    QString m_verb;
    Progress m_progress;
};

void printWarnings(const QStringList& warnings);
// For a command that a signal has always ended: ends the program by that signal if the job was cancelled.
void endIfCancelled(const BulkReport& report);

} // namespace ringmaster::ctl
