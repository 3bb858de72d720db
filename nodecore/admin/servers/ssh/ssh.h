// SPDX-License-Identifier: GPL-3.0-or-later
// The names that ssh takes, and what its failures mean for a person.
#pragma once

#include "nodecore/base/result.h"

#include <chrono>
#include <stop_token>

namespace ringmaster {

// Accepts a destination of ssh: [user@]host, with an alias of ~/.ssh/config, or ssh://[user@]host:port.
// Refuses text that ssh could take for an option, or that ~/.ssh/config could hand to a shell.
[[nodiscard]] Result<void> checkServer(const QString& server);

// Explains to a person why ssh could not reach or enter the server. errors: what ssh wrote to standard error.
Error sshProblem(const QString& server, const QString& errors);
// True if ssh says that the server or a jump host has refused the login.
bool isRefusalBySsh(const QString& errors);
// The errors of a call that its caller has stopped, and of one whose time has run out.
Error sshStopped(const QString& server);
Error sshTimedOut(const QString& server);
// The last line that is not empty, cut to a length that fits into a message.
QString lastLineOfSsh(const QString& text);

// Waits between two attempts. Returns false as soon as the stop is requested.
[[nodiscard]] bool pauseUnlessStopped(std::chrono::milliseconds time, const std::stop_token& stop);

} // namespace ringmaster
