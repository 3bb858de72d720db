// SPDX-License-Identifier: GPL-3.0-or-later
// The way to a cluster's servers: runs scripts there, and carries connections to their nodes. SshShell is the
// real one; tests wrap or replace it.
//
// Calls block, so the window makes them on worker threads. Thread-safe, and needs no event loop.
#pragma once

#include "nodecore/base/result.h"

#include <QUrl>

#include <chrono>
#include <stop_token>

namespace ringmaster {

struct ShellCall {
    QString server = {};     // as for ssh
    QString script = {};     // for /bin/sh; it appears in no command line, so it may contain secrets
    QString inputFile = {};  // of this machine: the script's standard input; empty: no input
    QString outputFile = {}; // of this machine: takes the standard output; empty: the result has it
    // Counts from the end of the login, and anew whenever bytes of one of the two files have moved.
    std::chrono::seconds timeout{30};
    std::stop_token stop = {}; // ends the call at once, also during the login
    // Nobody has asked for this call. After a refused login it tries again only every five minutes, because
    // servers ban addresses from which many logins fail.
    bool isPoll = false;
};

class ServerShell {
public:
    ServerShell() = default;
    virtual ~ServerShell() = default;
    Q_DISABLE_COPY_MOVE(ServerShell)

    // Returns the standard output, at most 4 MiB. Fails with Conflict and the last line of standard error if
    // the script ends with another code than 0. Any other code means that the server was not reached or has
    // not answered; the script may then have run, wholly or partly. Foreign means a changed host key.
    [[nodiscard]] virtual Result<QString> run(const ShellCall& call) = 0;

    // From now on all connections of this process to the node go through the server, until closeTunnel() or
    // the end of this object. TLS stays end to end. Cheap if the tunnel stands; renews it if the server was
    // away.
    [[nodiscard]] virtual Result<void> openTunnel(const QString& server, const QUrl& node,
                                                  std::stop_token stop) = 0;
    virtual void closeTunnel(const QUrl& node) = 0;

    // The jump host that the user's settings name for the server; empty if there is none.
    virtual QString jumpHostOf(const QString& server, std::stop_token stop) = 0;
    // The name or address that ssh dials for the server; empty if it is not known.
    virtual QString hostNameOf(const QString& /*server*/, const std::stop_token& /*stop*/) { return {}; }
};

} // namespace ringmaster
