// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/interrupt.h"

#include "nodecore/io/os/wakeups.h"

#include <array>
#include <csignal>
#include <unistd.h>

namespace ringmaster::cli {

namespace {

constexpr std::array signalNumbers{SIGINT, SIGTERM, SIGHUP};
// The signal handler writes a byte to this pipe; it can only reach globals.
std::array<int, 2> pipeEnds{-1, -1};
volatile std::sig_atomic_t lastSignal = SIGINT;

void handle(int number)
{
    lastSignal = number;
    const char byte = 0;
    [[maybe_unused]] const ssize_t n = ::write(pipeEnds[1], &byte, 1);
    std::signal(number, SIG_DFL);
}

bool isIgnored(int number)
{
    struct sigaction action = {};
    return ::sigaction(number, nullptr, &action) == 0 && action.sa_handler == SIG_IGN;
}

} // namespace

Interrupt::Interrupt()
{
    if (!openWakeupPipe(pipeEnds))
        return; // no free descriptors: a signal ends the program
    m_notifier = std::make_unique<QSocketNotifier>(pipeEnds[0], QSocketNotifier::Read);
    connect(m_notifier.get(), &QSocketNotifier::activated, this, [this] {
        char byte = 0;
        [[maybe_unused]] const ssize_t n = ::read(pipeEnds[0], &byte, 1);
        Q_EMIT interrupted();
    });
    for (const int number : signalNumbers) {
        // nohup ignores SIGHUP, so that the command outlasts its terminal.
        if (number != SIGHUP || !isIgnored(number))
            std::signal(number, handle);
    }
}

void Interrupt::endProgram()
{
    std::signal(lastSignal, SIG_DFL);
    std::raise(lastSignal);
    constexpr int codeOfSignals = 128;
    ::_exit(codeOfSignals + lastSignal); // the first process of a container survives its own signal
}

Interrupt::~Interrupt()
{
    for (const int number : signalNumbers) {
        if (!isIgnored(number))
            std::signal(number, SIG_DFL);
    }
    m_notifier.reset();
    for (int& end : pipeEnds) {
        if (end >= 0)
            ::close(end);
        end = -1;
    }
}

} // namespace ringmaster::cli
