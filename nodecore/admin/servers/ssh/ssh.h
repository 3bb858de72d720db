// SPDX-License-Identifier: GPL-3.0-or-later
// Runs scripts on a server with the system's ssh, so that ~/.ssh/config, agents and jump hosts work as in a
// terminal.
//
// ssh never asks for a password or a host key here; where it would have to, the error says what to do in a
// terminal. The script goes to /bin/sh through standard input, so the login shell of the account sees none of
// it.
#pragma once

#include "nodecore/base/result.h"

#include <QObject>
#include <QStringList>

#include <chrono>
#include <functional>
#include <stop_token>

namespace ringmaster {

struct Ssh {
    QString program = QStringLiteral("ssh");
    QStringList options; // additional ones, such as -F FILE
};

// Accepts a destination of ssh: [user@]host, with an alias of ~/.ssh/config, or ssh://[user@]host:port.
// Refuses text that ssh could take for an option, or that ~/.ssh/config could hand to a shell.
[[nodiscard]] Result<void> checkServer(const QString& server);

// The arguments of ssh for a server that checkServer() accepts.
QStringList sshArguments(const Ssh& ssh, const QString& server);

using SshDone = std::function<void(const Result<QString>& output)>;

// Calls done exactly once with the script's standard output, from the event loop, unless context is destroyed
// first. That, or the end of the timeout, ends ssh, but nothing that the script has left in the background. A
// script that ends with another code than 0 is an error with its last line of standard error.
void runOverSsh(const Ssh& ssh, const QString& server, const QString& script,
                std::chrono::milliseconds timeout, QObject* context, SshDone done);

// Explains to a person why ssh could not reach or enter the server. errors: what ssh wrote to standard error.
Error sshProblem(const QString& server, const QString& errors);
// The errors of a call that its caller has stopped, and of one whose time has run out.
Error sshStopped(const QString& server);
Error sshTimedOut(const QString& server);
// The last line that is not empty, cut to a length that fits into a message.
QString lastLineOfSsh(const QString& text);

// Waits between two attempts. Returns false as soon as the stop is requested.
[[nodiscard]] bool pauseUnlessStopped(std::chrono::milliseconds time, const std::stop_token& stop);

} // namespace ringmaster
