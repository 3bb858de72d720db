// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/admin/servers/server_shell.h"

#include <memory>

namespace ringmaster::ctl {

// Asks ssh's questions on the controlling terminal. Without one, a question fails the login.
std::shared_ptr<ServerShell> terminalShell(const QString& sshConfig);

} // namespace ringmaster::ctl
