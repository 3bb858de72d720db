// SPDX-License-Identifier: GPL-3.0-or-later
// Limits the connections that one address holds without having authenticated. On the node's thread.
//
// A further connection closes the oldest one. Refusing the new one instead would let idle strangers keep out
// all users who share their address, for example behind a load balancer.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/log.h"
#include "nodecore/server/access/attempt_limiter.h"

#include <QHostAddress>

#include <functional>
#include <map>
#include <optional>

namespace ringmaster {

class StrangerLimit {
public:
    struct Ticket {
        QString party;
        quint64 number = 0;
    };

    // perAddress: 0 for no limit. clock and log must outlive this object.
    StrangerLimit(int perAddress, const Clock& clock, Log& log);

    // Counts a new connection, and may call the `close` of an earlier one. Returns nothing if the address has
    // no limit.
    [[nodiscard]] std::optional<Ticket> enter(const QHostAddress& address, std::function<void()> close);
    // The connection has authenticated or ended; its `close` is no longer called.
    void leave(const Ticket& ticket);

private:
    using Connections = std::map<quint64, std::function<void()>>; // by number, so the oldest is first

    void closeOldest(const QString& party);

    size_t m_perAddress;
    const Clock& m_clock;
    Log& m_log;
    std::map<QString, Connections> m_byParty; // has no empty entries
    quint64 m_lastNumber = 0;
    AttemptLimiter m_warnings{1, std::chrono::minutes(1)};
};

} // namespace ringmaster
