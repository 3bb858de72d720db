// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out a RollingRestart, for "cluster restart", the window and the jobs. Asynchronous, on one thread.
// Destroying the run cancels it.
#pragma once

#include "nodecore/admin/rolling/rolling_restart.h"
#include "nodecore/admin/rolling/surveyor.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>

namespace ringmaster {

class RestartRun : public QObject {
    Q_OBJECT
public:
    // members: all members of the cluster. plan: not begun yet; its nodes must be among the members.
    RestartRun(const QList<MemberSnapshot>& members, RollingRestart plan, QObject* parent = nullptr);

    // A node that restarts itself keeps its command line. Both functions may block.
    struct Process {
        std::function<Result<void>()> replace; // stops the process, and starts another one
        std::function<Result<void>()> check;   // fails if the new process has ended
    };
    // Replaces the process instead of asking the node. REQUIRES: the plan has one node.
    void setProcess(Process process) { m_process = std::move(process); }

    void start();
    void cancel();
    const RollingRestart& state() const { return m_state; }
    // Fails with PreconditionFailed if a node has not returned. REQUIRES: the state is over.
    [[nodiscard]] Result<void> outcome() const;

Q_SIGNALS:
    // The state's status has changed. The last signal comes when the state is over.
    void changed();

private:
    void survey();
    void askToRestart();
    void proceed();

    RollingRestart m_state;
    Surveyor m_surveyor;
    std::optional<Process> m_process;
    QDeadlineTimer m_nextCheck;
    Result<void> m_outcome; // of the process, or of the wait for a node's return
    QElapsedTimer m_clock;
    QString m_reported; // the status at the last signal
};

} // namespace ringmaster
