// SPDX-License-Identifier: GPL-3.0-or-later
// The counters of an outbox. Every message that was posted is in one of `queued`, `sent` and `dropped`.
#pragma once

#include <QByteArray>
#include <QString>

namespace ringmaster {

struct OutboxStats {
    quint64 queued = 0; // waiting, or on their way
    qint64 queuedBytes = 0;
    quint64 sent = 0;
    quint64 dropped = 0;  // because the queue was full
    quint64 failures = 0; // attempts to deliver that failed
    QString problem;      // why the last attempt failed; empty if it succeeded
};

struct NamedOutboxStats {
    QByteArray name; // "graphite" or "syslog"
    OutboxStats stats;
};

} // namespace ringmaster
