// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/outbox.h"

#include "nodecore/server/telemetry/outbox_channel.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

Outbox::Outbox(Destination destination, OutboxOptions options)
    : m_destination(std::move(destination))
    , m_options(std::move(options))
    , m_queue(m_options.maxQueuedBytes)
    , m_retryDelay(m_options.firstRetryDelay)
{
    m_timer.setSingleShot(true);
    m_timer.moveToThread(&m_thread);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { step(); });
    m_thread.setObjectName(QStringLiteral("outbox"));
    m_thread.start();
}

Outbox::~Outbox()
{
    QMetaObject::invokeMethod(&m_timer, [this, owner = QThread::currentThread()] {
        m_timer.stop();
        m_channel.reset();
        m_timer.moveToThread(owner);
        m_thread.quit();
    });
    m_thread.wait();
}

void Outbox::post(QByteArray message)
{
    std::unique_lock lock(m_mutex);
    m_queue.push(std::move(message));
    const bool wasIdle = std::exchange(m_isIdle, false);
    lock.unlock();
    if (wasIdle)
        QMetaObject::invokeMethod(
            &m_timer, [this] { m_timer.start(0); }, Qt::QueuedConnection);
}

OutboxStats Outbox::stats() const
{
    const std::lock_guard lock(m_mutex);
    return m_queue.stats();
}

bool Outbox::flush(QDeadlineTimer deadline)
{
    const quint64 failures = stats().failures;
    QMetaObject::invokeMethod(
        &m_timer, [this] { m_timer.start(0); }, Qt::QueuedConnection);
    std::unique_lock lock(m_mutex);
    while (m_queue.stats().queued > 0 && m_queue.stats().failures == failures && !deadline.hasExpired())
        m_attemptEnded.wait_until(lock, deadline.deadline<std::chrono::steady_clock>());
    return m_queue.stats().queued == 0;
}

// While messages are queued, the thread polls its lookup and its channel: no signal tells that the receiver
// has acknowledged a batch. With an empty queue, and between attempts, the thread sleeps.
void Outbox::step()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isIdle = m_queue.stats().queued == 0;
        if (m_isIdle)
            return;
    }
    m_timer.start(pollInterval);
    if (!m_channel)
        return openChannel();
    const auto state = m_channel->state();
    if (!state)
        return channelFailed(state.error().message);
    if (!state->isOpen || state->unconfirmedBytes > 0)
        return awaitProgress(state->unconfirmedBytes);
    if (m_phase == Phase::Sending)
        confirmBatch();
    sendBatch();
}

// Each attempt resolves the name again, because the receiver may have moved.
void Outbox::openChannel()
{
    if (m_untried.isEmpty()) {
        if (!m_lookup.valid())
            m_lookup = m_options.lookUp(m_destination.address.host);
        if (m_lookup.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
            return;
        const auto addresses = m_lookup.get();
        if (!addresses)
            return attemptFailed(
                QStringLiteral("the name cannot be resolved (%1)").arg(addresses.error().message));
        m_untried = *addresses;
    }
    m_channel = OutboxChannel::open(m_destination, m_untried.takeFirst());
    m_phase = Phase::Connecting;
    m_stall.setRemainingTime(m_options.stallTimeout);
}

void Outbox::awaitProgress(qint64 unconfirmedBytes)
{
    if (unconfirmedBytes != std::exchange(m_unconfirmedBytes, unconfirmedBytes))
        m_stall.setRemainingTime(m_options.stallTimeout);
    else if (m_stall.hasExpired())
        channelFailed(QStringLiteral("the receiver does not respond"));
}

void Outbox::confirmBatch()
{
    m_phase = Phase::Delivered;
    m_untried.clear();
    m_retryDelay = m_options.firstRetryDelay;
    const std::lock_guard lock(m_mutex);
    m_queue.confirm();
    m_attemptEnded.notify_all();
}

void Outbox::sendBatch()
{
    std::unique_lock lock(m_mutex);
    const QByteArrayList batch = m_queue.batch(m_channel->maxBatchBytes());
    lock.unlock();
    if (batch.isEmpty())
        return;
    m_phase = Phase::Sending;
    m_stall.setRemainingTime(m_options.stallTimeout);
    m_channel->send(batch);
}

void Outbox::channelFailed(const QString& why)
{
    // Receivers and load balancers close idle connections. That is a failure only if no new one can be made.
    m_channel.reset();
    if (m_phase != Phase::Delivered && m_untried.isEmpty())
        attemptFailed(why);
}

void Outbox::attemptFailed(const QString& why)
{
    m_timer.start(m_retryDelay);
    m_retryDelay = std::min(2 * m_retryDelay, m_options.maxRetryDelay);
    const std::lock_guard lock(m_mutex);
    m_queue.fail(why);
    m_attemptEnded.notify_all();
}

} // namespace ringmaster
