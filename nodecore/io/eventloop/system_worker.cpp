// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/eventloop/system_worker.h"

#include "nodecore/io/os/this_process.h"

namespace ringmaster {

namespace {

// Half the weight of other threads: clients and peers have priority, but a login also waits for its hash.
constexpr int workerNiceness = 3;

} // namespace

SystemWorker::SystemWorker()
{
    m_there.moveToThread(&m_thread);
    connect(
        &m_thread, &QThread::started, &m_there, [] { lowerPriorityOfThisThread(workerNiceness); },
        Qt::QueuedConnection);
}

SystemWorker::~SystemWorker()
{
    m_thread.requestInterruption();
    m_thread.quit();
    m_thread.wait();
}

void SystemWorker::run(std::function<void()> work, std::function<void()> done)
{
    if (!m_thread.isRunning())
        m_thread.start();
    QMetaObject::invokeMethod(
        &m_there,
        [this, work = std::move(work), done = std::move(done)] {
            if (m_thread.isInterruptionRequested())
                return;
            work();
            QMetaObject::invokeMethod(this, done, Qt::QueuedConnection);
        },
        Qt::QueuedConnection);
}

} // namespace ringmaster
