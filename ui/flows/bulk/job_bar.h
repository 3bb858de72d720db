// SPDX-License-Identifier: GPL-3.0-or-later
// One line for the job that runs: what it does, how far it is, and how it ended. Hidden while there is none.
#pragma once

#include "nodecore/admin/bulk/jobs/bulk_job.h"

#include <QDeadlineTimer>
#include <QWidget>

class QLabel;
class QProgressBar;
class QPushButton;

namespace ringmaster {

struct JobVerb {
    QString running; // "Deleting"
    QString done;    // "Deleted"
    bool changesKeys = false;
    QString notDone = {}; // in the place of "failed"
    QString skipped = {}; // in the place of "skipped"
    QString command = {}; // does the same in a terminal; may be empty
};

// "Deleted 12 keys", "Deleted 9 of them; 3 failed", "Cancelled: ...".
QString outcomeWords(const JobVerb& verb, const BulkReport& report);

class JobBar : public QWidget {
    Q_OBJECT
public:
    explicit JobBar(QWidget* parent = nullptr);

    bool isBusy() const { return m_job != nullptr; }
    const JobVerb& verb() const { return m_verb; } // of the running or the last job
    // Takes ownership of the job and begins it. REQUIRES: !isBusy().
    void run(BulkJob* job, const JobVerb& verb);
    void cancel(); // the running job, if any
    // Shows an Undo button whenever no job runs. keys: 0 takes it away.
    void offerUndo(qint64 keys);

Q_SIGNALS:
    void ended();
    void undoAsked();

private:
    void showProgress();
    void showRetry();
    void showOutcome();
    void showFailures();

    BulkJob* m_job = nullptr;
    JobVerb m_verb;
    QDeadlineTimer m_waitShown{0}; // until then the bar says that the job waits
    qint64 m_undoable = 0;
    QStringList m_failures;
    QLabel* m_words;
    QProgressBar* m_progress;
    QPushButton* m_undo;
    QPushButton* m_cancel;
    QPushButton* m_why;
    QPushButton* m_close;
};

} // namespace ringmaster
