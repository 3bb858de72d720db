// SPDX-License-Identifier: GPL-3.0-or-later
// One line for the job that runs: what it does, how far it is, and how it ended. Hidden while there is none.
#pragma once

#include "ui/flows/bulk/key_job.h"

#include <QWidget>

class QLabel;
class QProgressBar;
class QPushButton;

namespace ringmaster {

struct JobVerb {
    QString running; // "Deleting"
    QString done;    // "Deleted"
    bool changesKeys = false;
};

// "Deleted 12 keys", "Deleted 9 of them; 3 failed", "Cancelled: ...".
QString outcomeWords(const JobVerb& verb, const JobReport& report);

class JobBar : public QWidget {
    Q_OBJECT
public:
    explicit JobBar(QWidget* parent = nullptr);

    bool isBusy() const { return m_job != nullptr; }
    bool hasChangedKeys() const { return m_verb.changesKeys; } // the last job
    // Takes ownership of the job and begins it. REQUIRES: !isBusy().
    void run(KeyJob* job, const JobVerb& verb);

Q_SIGNALS:
    void ended();

private:
    void showProgress();
    void showOutcome();
    void showFailures();

    KeyJob* m_job = nullptr;
    JobVerb m_verb;
    QStringList m_failures;
    QLabel* m_words;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    QPushButton* m_why;
    QPushButton* m_close;
};

} // namespace ringmaster
