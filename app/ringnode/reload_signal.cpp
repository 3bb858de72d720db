// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/reload_signal.h"

#include "nodecore/io/os/wakeups.h"

#include <atomic>
#include <csignal>
#include <unistd.h>

namespace ringmaster {

namespace {

std::atomic<int> hangUpFlag{-1}; // a signal handler can only reach globals

void onHangUp(int)
{
    raiseWakeupFlag(hangUpFlag.load());
}

} // namespace

ReloadSignal::ReloadSignal(std::function<void()> reload)
{
    std::signal(SIGHUP, SIG_IGN);
    hangUpFlag = openWakeupFlag();
    if (hangUpFlag < 0)
        return; // no free descriptors
    m_notifier = std::make_unique<QSocketNotifier>(hangUpFlag.load(), QSocketNotifier::Read);
    QObject::connect(m_notifier.get(), &QSocketNotifier::activated, m_notifier.get(),
                     [reload = std::move(reload)] {
                         if (takeWakeupFlag(hangUpFlag.load()))
                             reload();
                     });
    struct sigaction action {};
    action.sa_handler = onHangUp;
    action.sa_flags = SA_RESTART;
    sigemptyset(&action.sa_mask);
    ::sigaction(SIGHUP, &action, nullptr);
}

ReloadSignal::~ReloadSignal()
{
    std::signal(SIGHUP, SIG_IGN);
    m_notifier.reset();
    ::close(hangUpFlag.exchange(-1));
}

} // namespace ringmaster
