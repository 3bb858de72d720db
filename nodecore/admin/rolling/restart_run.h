// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out a RollingRestart over the API. Asynchronous, on one thread. Destroying the run cancels it.
#pragma once

#include "nodecore/admin/rolling/rolling_restart.h"
#include "nodecore/admin/rolling/surveyor.h"

#include <QElapsedTimer>

namespace ringmaster {

class RestartRun : public QObject {
    Q_OBJECT
public:
    // members: all members of the cluster. plan: not begun yet; its nodes must be among the members.
    RestartRun(const QList<MemberSnapshot>& members, RollingRestart plan, QObject* parent = nullptr);

    // A node that restarts itself keeps its command line. `replace` is asked first for each node: it returns
    // true if it stops the node's process and starts another one.
    void setReplacer(std::function<bool(const QString& node)> replace) { m_replace = std::move(replace); }

    void start();
    void cancel();
    const RollingRestart& state() const { return m_state; }

Q_SIGNALS:
    // The state's status has changed. The last signal comes when the state is over.
    void changed();

private:
    void survey();
    void askToRestart();
    void proceed();

    RollingRestart m_state;
    Surveyor m_surveyor;
    std::function<bool(const QString&)> m_replace; // may be empty
    QElapsedTimer m_clock;
    QString m_reported; // the status at the last signal
};

} // namespace ringmaster
