// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers messages to one destination, in order, on a thread of its own. The caller never waits for the
// network. Messages wait in a bounded queue while the receiver is away or slow; server/README.md says what
// can be lost or repeated.
#pragma once

#include "nodecore/io/stream/name_lookup.h"
#include "nodecore/server/telemetry/destination.h"
#include "nodecore/server/telemetry/outbox_stats.h"

#include <QDeadlineTimer>

#include <chrono>
#include <functional>
#include <memory>

namespace ringmaster {

struct OutboxOptions {
    qint64 maxQueuedBytes = 4 * 1024 * 1024;
    // The pause after a failed attempt. It doubles with each further failure, up to maxRetryDelay.
    std::chrono::milliseconds firstRetryDelay{250};
    std::chrono::milliseconds maxRetryDelay{10'000};
    // A connection is given up if it is not established, or delivers no byte, for this long.
    std::chrono::milliseconds stallTimeout{30'000};
    std::function<NameLookup(const QString& host)> lookUp = startNameLookup; // called on the outbox's thread
};

class Outbox {
public:
    // Connects when the first message is posted. Needs a QCoreApplication.
    explicit Outbox(Destination destination, OutboxOptions options = {});
    // Discards the queued messages; call flush() first.
    ~Outbox();

    // These two may be called on any thread. message: complete, with the framing of its protocol.
    void post(QByteArray message);
    OutboxStats stats() const;

    // Tries at once to deliver the queued messages, and waits until all are delivered, an attempt fails or
    // the deadline passes. Returns true if all are delivered. For the end of a program.
    bool flush(QDeadlineTimer deadline);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
