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
    QElapsedTimer m_clock;
    QString m_reported; // the status at the last signal
};

} // namespace ringmaster
