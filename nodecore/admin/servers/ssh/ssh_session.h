// SPDX-License-Identifier: GPL-3.0-or-later
// Runs one script through a master connection.
//
// The account's shell may be bash, fish or csh, so its command line is a constant that they all read alike.
// It starts /bin/sh, which prints a mark and then reads the script as the first line of its input. What
// stands before the mark is from the account's login scripts. The script is sent only after the mark has
// arrived.
#pragma once

#include "nodecore/admin/servers/server_shell.h"

namespace ringmaster {

class SshMaster;

struct SshSessionEnd {
    enum class Reach {
        Sent,    // the script may have run
        NotSent, // the session has failed before that
        Refused, // nothing was sent, because the connection has as many sessions as sshd allows
    };
    Result<QString> output; // as of ServerShell::run()
    Reach reach = Reach::Sent;
};

SshSessionEnd runSshSession(const SshMaster& master, const ShellCall& call);

} // namespace ringmaster
