// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the job that a window has started, so that the job outlives its dialog. The end of the keeper
// interrupts the job. GUI thread.
#pragma once

#include "nodecore/admin/servers/job_run.h"

#include <QObject>

#include <memory>

namespace ringmaster {

class ClusterSource;

class JobKeeper : public QObject {
    Q_OBJECT
public:
    // source: must outlive the keeper.
    explicit JobKeeper(ClusterSource& source);

    // The last job, also after its end; null if there is none.
    const JobRun* run() const { return m_run.get(); }
    JobKind kind() const { return m_kind; }
    bool isBusy() const { return m_run && m_run->isBusy(); }

    // Interrupts the job before it, and starts this one.
    void start(std::unique_ptr<JobRun> run);
    void pause();
    // Starts the last job again. REQUIRES: there is one.
    void resume();
    // Forgets the last job, unless it runs. The record keeps it if it is unfinished.
    void dismiss();

Q_SIGNALS:
    void changed();
    void started();
    void succeeded(ringmaster::JobKind kind);

private:
    void follow();

    ClusterSource& m_source;
    std::unique_ptr<JobRun> m_run;
    JobKind m_kind = JobKind::Start; // for Continue, that of the continued job
    JobRun::State m_state = JobRun::State::Idle;
};

} // namespace ringmaster
