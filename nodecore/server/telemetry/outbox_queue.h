// SPDX-License-Identifier: GPL-3.0-or-later
// The messages of an outbox that are not delivered yet. A plain value.
//
// Messages leave in batches. The current batch stays in the queue until it is confirmed, so it can be sent
// again after a failure. If the queue is full, the oldest messages outside that batch are dropped.
#pragma once

#include "nodecore/server/telemetry/outbox_stats.h"

#include <QByteArrayList>

#include <deque>

namespace ringmaster {

class OutboxQueue {
public:
    explicit OutboxQueue(qint64 maxBytes)
        : m_maxBytes(maxBytes)
    {}

    void push(QByteArray message);
    // Returns the current batch. If there is none, starts one with the oldest messages: as many as fit into
    // maxBytes, but at least one. Empty if the queue is empty.
    QByteArrayList batch(qint64 maxBytes);
    // The current batch has arrived.
    void confirm();
    // An attempt has failed; the current batch stays.
    void fail(const QString& problem);

    const OutboxStats& stats() const { return m_stats; }

private:
    void forget(const QByteArray& message);

    qint64 m_maxBytes;
    QByteArrayList m_batch;
    std::deque<QByteArray> m_waiting; // the oldest first
    OutboxStats m_stats;
};

} // namespace ringmaster
