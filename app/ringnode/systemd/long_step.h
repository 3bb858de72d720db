// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps systemd waiting while the event loop does not run, for example while a large store is opened.
#pragma once

#include <QString>

#include <chrono>
#include <thread>

namespace ringmaster::cli {

// While a LongStep exists, systemd shows its description, and a thread extends the time-outs of start, stop
// and watchdog. The thread does so only after an interval in which the process has used the processor, so a
// step that hangs still runs into its time-out. Does nothing unless systemd runs the process.
class LongStep {
public:
    explicit LongStep(const QString& description,
                      std::chrono::milliseconds interval = std::chrono::seconds(5));
    ~LongStep();

private:
    std::jthread m_thread;
};

} // namespace ringmaster::cli
