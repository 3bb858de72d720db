// SPDX-License-Identifier: GPL-3.0-or-later
// A lock on a strict key, stored as "HOST:PID" with a TTL. Only contexts prove who holds it, because that
// name need not be unique. Each call blocks for some seconds at most; after a failure, the next call
// continues the same write.
#pragma once

#include "app/ringctl/lock/hedged_calls.h"
#include "nodecore/io/os/boot_time.h"

#include <optional>

namespace ringmaster::ctl {

class Lease {
public:
    Lease(const QList<QUrl>& nodes, Key key, std::chrono::seconds ttl);

    // Fails with PreconditionFailed while the key has another holder.
    [[nodiscard]] ClientResult<void> acquire();
    // Both fail with PreconditionFailed if the lock is lost. REQUIRES: isHeld().
    [[nodiscard]] ClientResult<void> renew();
    [[nodiscard]] ClientResult<void> release();

    // False after a node has said so. The lease may have ended before.
    bool isHeld() const { return !m_context.isEmpty(); }
    // True if a node has refused the holder before the lease could have ended by itself.
    bool wasTakenAway() const { return m_wasTakenAway; }
    quint64 fencingToken() const { return m_token; }
    // The earliest time at which so much of the lease can have passed.
    BootTime timeAt(int percent) const { return m_since + BootTime(m_value.ttl) * percent / 100; }
    BootTime renewalTime() const { return timeAt(20); }
    // The last tenth is left for nodes whose clocks differ.
    BootTime earliestEnd() const { return timeAt(90); }

private:
    // A retry repeats the first answer, so the lease counts from before the first attempt.
    struct OpenWrite {
        QByteArray id;
        BootTime since;
    };

    ClientResult<void> write();
    void markLost();

    HedgedCalls m_calls;
    Key m_key;
    WholeValue m_value;
    std::optional<OpenWrite> m_open;
    QByteArray m_context;
    BootTime m_since{};
    quint64 m_token = 0;
    bool m_wasTakenAway = false;
};

// The refusal of a lock on an ordinary key.
ClientError notStrictError(const Key& key);

} // namespace ringmaster::ctl
