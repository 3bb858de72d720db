// SPDX-License-Identifier: GPL-3.0-or-later
// A command that ends by a deadline with all its descendants, also if this process hangs or is killed.
// Processes that the command leaves behind end with it.
//
// The command shares the descriptors, the process group and the terminal of this process, and gets the
// environment of this program's caller. Create one object at a time: while it exists, SIGHUP, SIGINT,
// SIGQUIT, SIGTERM, SIGUSR1 and SIGUSR2 go to the command instead.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/os/command_guard.h"

#include <QStringList>

#include <memory>

namespace ringmaster {

class GuardedCommand {
public:
    using Deadlines = command_guard::Deadlines;
    using Outcome = command_guard::Outcome;

    // words: a program on the PATH, and its arguments. variable: NAME=value, for the environment.
    [[nodiscard]] static Result<std::unique_ptr<GuardedCommand>>
    start(const QStringList& words, const QString& variable, Deadlines deadlines);
    // Stops the command, and waits for its end.
    ~GuardedCommand();
    Q_DISABLE_COPY_MOVE(GuardedCommand)

    void setDeadlines(Deadlines deadlines) const;
    // Becomes readable when the command has ended.
    int descriptor() const { return m_socket; }
    // Waits for the command's end; call it once. If somebody has killed the guard, this kills ALL descendants
    // of this process, because the command's are among them.
    Outcome finish() const;

private:
    GuardedCommand(int guard, int socket);

    int m_guard;
    int m_socket;
};

} // namespace ringmaster
