// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/outbox_queue.h"

namespace ringmaster {

void OutboxQueue::push(QByteArray message)
{
    ++m_stats.queued;
    m_stats.queuedBytes += message.size();
    m_waiting.push_back(std::move(message));
    while (m_stats.queuedBytes > m_maxBytes) {
        forget(m_waiting.front());
        m_waiting.pop_front();
        ++m_stats.dropped;
    }
}

QByteArrayList OutboxQueue::batch(qint64 maxBytes)
{
    if (!m_batch.isEmpty())
        return m_batch;
    qint64 bytes = 0;
    while (!m_waiting.empty() && (m_batch.isEmpty() || bytes + m_waiting.front().size() <= maxBytes)) {
        bytes += m_waiting.front().size();
        m_batch.append(std::move(m_waiting.front()));
        m_waiting.pop_front();
    }
    return m_batch;
}

void OutboxQueue::confirm()
{
    for (const QByteArray& message : std::as_const(m_batch))
        forget(message);
    m_stats.sent += static_cast<quint64>(m_batch.size());
    m_stats.problem.clear();
    m_batch.clear();
}

void OutboxQueue::fail(const QString& problem)
{
    ++m_stats.failures;
    m_stats.problem = problem;
}

void OutboxQueue::forget(const QByteArray& message)
{
    --m_stats.queued;
    m_stats.queuedBytes -= message.size();
}

} // namespace ringmaster
