// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/reload_signal.h"

#include <atomic>
#include <cerrno>
#include <csignal>
#include <sys/eventfd.h>
#include <unistd.h>

namespace ringmaster {

namespace {

std::atomic<int> hangUpCounter{-1}; // an eventfd; a signal handler can only reach globals

void onHangUp(int)
{
    const int error = errno;
    ::eventfd_write(hangUpCounter.load(), 1);
    errno = error;
}

} // namespace

ReloadSignal::ReloadSignal(std::function<void()> reload)
{
    std::signal(SIGHUP, SIG_IGN);
    hangUpCounter = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (hangUpCounter < 0)
        return; // no free descriptors
    m_notifier = std::make_unique<QSocketNotifier>(hangUpCounter.load(), QSocketNotifier::Read);
    QObject::connect(m_notifier.get(), &QSocketNotifier::activated, m_notifier.get(),
                     [reload = std::move(reload)] {
                         eventfd_t count = 0;
                         if (::eventfd_read(hangUpCounter.load(), &count) == 0)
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
    ::close(hangUpCounter.exchange(-1));
}

} // namespace ringmaster
