// SPDX-License-Identifier: GPL-3.0-or-later
// The Worker of a real node: a thread with a lower priority than the node's. It is started when it is first
// used.
#pragma once

#include "nodecore/base/env/worker.h"

#include <QObject>
#include <QThread>

namespace ringmaster {

class SystemWorker final : public QObject, public Worker {
    Q_OBJECT
public:
    SystemWorker();
    // Waits for running work; drops work that has not started.
    ~SystemWorker() override;

    void run(std::function<void()> work, std::function<void()> done) override;

private:
    QThread m_thread;
    QObject m_there; // lives on that thread
};

} // namespace ringmaster
