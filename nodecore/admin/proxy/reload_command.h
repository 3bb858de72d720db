// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the user's shell command, and ends it if it hangs. Nothing is inserted into the command. Lives on one
// thread, which needs an event loop.
//
// The command has no input, writes all its output to this program's standard error, and does not get
// RINGCTL_TOKEN and RINGCTL_PASSWORD.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/os/callers_environment.h"

#include <QProcess>
#include <QTimer>

#include <chrono>
#include <functional>

namespace ringmaster::proxy {

class ReloadCommand {
public:
    using Done = std::function<void(const Result<void>&)>;

    // done: called once for each run. A run fails unless the command exits with 0 within the time-out.
    ReloadCommand(const QString& command, std::chrono::milliseconds timeout, Done done);
    // Kills a running command, without calling done.
    ~ReloadCommand();

    // REQUIRES: !isRunning()
    void run();
    bool isRunning() const { return m_process.state() != QProcess::NotRunning; }

private:
    void killGroup();
    Result<void> outcome() const;

    Done m_done;
    Subprocess m_process;
    QTimer m_timeout;
    bool m_hasTimedOut = false;
};

} // namespace ringmaster::proxy
