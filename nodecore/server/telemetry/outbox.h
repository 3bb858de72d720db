// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers messages to one destination, in order, on a thread of its own. The caller never waits for the
// network. Messages wait in a bounded queue while the receiver is away or slow; server/README.md says what
// can be lost or repeated.
#pragma once

#include "nodecore/io/stream/name_lookup.h"
#include "nodecore/server/telemetry/destination.h"
#include "nodecore/server/telemetry/outbox_queue.h"

#include <QDeadlineTimer>
#include <QThread>
#include <QTimer>

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>

namespace ringmaster {

class OutboxChannel;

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
    static constexpr std::chrono::milliseconds pollInterval{10};
    enum class Phase : quint8 { Connecting, Sending, Delivered }; // of m_channel

    // These run on m_thread.
    void step();
    void openChannel();
    void awaitProgress(qint64 unconfirmedBytes);
    void confirmBatch();
    void sendBatch();
    void channelFailed(const QString& why);
    void attemptFailed(const QString& why);

    const Destination m_destination;
    const OutboxOptions m_options;
    QThread m_thread;

    mutable std::mutex m_mutex; // guards the next two members
    OutboxQueue m_queue;
    bool m_isIdle = true; // step() is not scheduled
    std::condition_variable m_attemptEnded;

    // Used only on m_thread.
    QTimer m_timer; // calls step()
    NameLookup m_lookup;
    QList<QHostAddress> m_untried; // the addresses that the current attempt has yet to try
    std::unique_ptr<OutboxChannel> m_channel;
    Phase m_phase = Phase::Connecting;
    qint64 m_unconfirmedBytes = 0; // at the last poll
    QDeadlineTimer m_stall;
    std::chrono::milliseconds m_retryDelay;
};

} // namespace ringmaster
