// SPDX-License-Identifier: GPL-3.0-or-later
// Orders the logins that go through one jump host or proxy. Thread-safe.
//
// sshd shuts an address out after a few refused logins (PerSourcePenalties). So one login goes ahead, and the
// others follow side by side as soon as the jump host has accepted it. If the jump host refuses it, they fail
// without a connection.
#pragma once

#include "nodecore/admin/servers/ssh/ssh_log.h"
#include "nodecore/base/result.h"

#include <QDeadlineTimer>

#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>

namespace ringmaster {

class JumpHostGate {
public:
    // jumpHosts: how many lie on the way; 0 for a proxy without a login. pause: after a refusal.
    JumpHostGate(int jumpHosts, std::chrono::seconds pause);

    // Blocks until the login to the server may begin. Call leave() after each success.
    [[nodiscard]] Result<void> enter(const QString& server, const std::stop_token& stop);
    // Call this whenever a login's log may have grown.
    void observe(const QString& server, const SshLog& log);
    // failure: of the login, unless it was stopped.
    void leave(const QString& server, const std::optional<Error>& failure);
    bool isRefusing();

private:
    // The login that goes ahead.
    struct Trial {
        QString server;
        // A jump host that is off, or is reached through a connection of the user, logs no packet.
        QDeadlineTimer firstPacket;
        bool isAtJumpHost = false; // which has not accepted it yet
    };

    bool isOpen() const; // requires m_mutex

    const int m_jumpHosts;
    const std::chrono::seconds m_pause;
    std::mutex m_mutex; // guards the rest
    std::condition_variable_any m_changed;
    int m_logins = 0;
    std::optional<Trial> m_trial;
    QDeadlineTimer m_open;
    QDeadlineTimer m_refusing;
    Error m_refusal;
};

} // namespace ringmaster
