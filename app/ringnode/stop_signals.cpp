// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/stop_signals.h"

#include "nodecore/io/os/wakeups.h"

#include <QSocketNotifier>

#include <atomic>
#include <csignal>
#include <unistd.h>

namespace ringmaster {

namespace {

// A signal handler can only reach globals. Both are lock-free.
std::atomic<int> writeEnd{-1};
std::atomic<bool> wasAsked{false};

void onSignal(int signal)
{
    if (wasAsked.exchange(true))
        ::_exit(128 + signal);
    const char byte = 1;
    [[maybe_unused]] const ssize_t written = ::write(writeEnd.load(), &byte, 1);
}

} // namespace

StopSignals::StopSignals(QObject* parent)
    : QObject(parent)
{
    std::array<int, 2> ends{};
    if (!openWakeupPipe(ends))
        return; // no free descriptors: signals end the program without cleanup
    m_readEnd = ends[0];
    writeEnd = ends[1];
    m_notifier = new QSocketNotifier(m_readEnd, QSocketNotifier::Read, this);
    connect(m_notifier, &QSocketNotifier::activated, this, [this] {
        m_notifier->setEnabled(false);
        Q_EMIT stopAsked();
    });
    struct sigaction action {};
    action.sa_handler = onSignal;
    sigemptyset(&action.sa_mask);
    ::sigaction(SIGTERM, &action, nullptr);
    ::sigaction(SIGINT, &action, nullptr);
}

bool StopSignals::wasStopAsked()
{
    return wasAsked;
}

StopSignals::~StopSignals()
{
    if (m_readEnd < 0)
        return;
    std::signal(SIGTERM, SIG_DFL);
    std::signal(SIGINT, SIG_DFL);
    m_notifier->setEnabled(false);
    ::close(m_readEnd);
    ::close(writeEnd.exchange(-1));
}

} // namespace ringmaster
