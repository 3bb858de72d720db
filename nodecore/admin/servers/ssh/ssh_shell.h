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

// Text that takes no answer. A host chooses the words of its banner, so show them as plain text.
struct SshNotice {
    enum class Kind {
        Banner,  // of a host, or a request of ssh such as "touch your security key"
        Waiting, // a host takes long to decide on a login
    };
    Kind kind = Kind::Banner;
    QString server;
    QString text;
    bool isOfJumpHost = false;
};

// Called on any thread, once for each text. It must not block.
using SshTeller = std::function<void(const SshNotice& notice)>;

struct SshSettings {
    QString configFile = {}; // instead of ~/.ssh/config
    SshAsker ask = {};       // empty: a question fails the login, and the error says what to do
    SshTeller tell = {};     // may be empty
    // For this long after a jump host has refused a login, no further one goes through it.
    std::chrono::seconds jumpHostPause{10};
};

// A password or passphrase is asked once and then kept in memory, also for the jump host that several servers
// share. After a login that the user has declined or the server has refused, nothing is asked again for a
// minute. A host may take ten minutes to decide on a login, as while the user approves it on a phone. A
// changed host key is refused. The destructor ends all connections.
std::shared_ptr<ServerShell> makeSshShell(SshSettings settings);

} // namespace ringmaster
