// SPDX-License-Identifier: GPL-3.0-or-later
// Reports the end of a process that need not be a child of this one. Uses a pidfd (Linux 5.3), or else polls
// twice a second.
#pragma once

#include "nodecore/io/os/process_identity.h"

#include <QObject>
#include <QSocketNotifier>
#include <QTimer>

#include <memory>

namespace ringmaster {

class ProcessWatch : public QObject {
    Q_OBJECT
public:
    // Emits ended() once, from the event loop, even if the process has ended already.
    explicit ProcessWatch(ProcessIdentity process, QObject* parent = nullptr);
    ~ProcessWatch() override;

    const ProcessIdentity& process() const { return m_process; }
    // Returns false if the process has ended. Never signals another process that got the same pid.
    bool signal(int number) const;

Q_SIGNALS:
    void ended();

private:
    void check();

    ProcessIdentity m_process;
    int m_pidfd = -1;
    bool m_ended = false;
    std::unique_ptr<QSocketNotifier> m_notifier;
    QTimer m_poll;
};

} // namespace ringmaster
