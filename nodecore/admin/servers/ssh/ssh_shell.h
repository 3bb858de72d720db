// SPDX-License-Identifier: GPL-3.0-or-later
// Reaches servers with the user's own OpenSSH, so that ~/.ssh/config, agents and jump hosts work as in a
// terminal. Logs in once to each server, and again only after that connection is lost.
#pragma once

#include "nodecore/admin/servers/server_shell.h"

#include <functional>
#include <memory>
#include <optional>

namespace ringmaster {

struct SshQuestion {
    enum class Kind {
        HostKey, // the text has the fingerprint; "yes" trusts the key
        Secret,  // a password, a passphrase or a code
    };
    Kind kind = Kind::Secret;
    QString server;
    QString text;              // in the words of ssh
    bool isRetry = false;      // the previous answer was refused
    bool isOfJumpHost = false; // the answer goes to a jump host on the way, not to the server
};

// Returns nothing if the user declines. Called on any thread, for one question at a time. It may block, but
// must return soon after `stop` is requested.
using SshAsker = std::function<std::optional<QString>(const SshQuestion& question, std::stop_token stop)>;

struct SshSettings {
    QString configFile = {}; // instead of ~/.ssh/config
    SshAsker ask = {};       // empty: a question fails the login, and the error says what to do
};

// A password or passphrase is asked once and then kept in memory, also for the jump host that several servers
// share. After a login that the user has declined or the server has refused, nothing is asked again for a
// minute. A changed host key is refused. The destructor ends all connections.
std::shared_ptr<ServerShell> makeSshShell(SshSettings settings);

} // namespace ringmaster
