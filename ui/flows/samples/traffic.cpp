// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/samples/traffic.h"

#include <QRandomGenerator>

namespace ringmaster {
namespace {

constexpr int mostTrafficInFlight = 128;
constexpr int trafficTimeoutMs = 2000;
constexpr int readEvery = 3; // the others are writes

} // namespace

Traffic::Traffic(Session& session)
    : m_session(session)
    , m_prefix("ringmaster-traffic-" + QByteArray::number(QRandomGenerator::global()->generate(), 16) + ':')
{
    connect(&m_beat, &QTimer::timeout, this, &Traffic::beat);
}

void Traffic::setRate(int perSecond)
{
    if (std::exchange(m_rate, perSecond) == perSecond)
        return;
    m_due = 1;
    if (perSecond > 0)
        m_refusal.clear();
    m_sinceBeat.start();
    if (perSecond > 0)
        m_beat.start(std::clamp(1000 / perSecond, 10, 100));
    else
        m_beat.stop();
    removeKeys();
    Q_EMIT changed();
}

// Requests that find no room are left out, so a cluster that recovers gets no burst.
void Traffic::beat()
{
    m_due += static_cast<double>(m_sinceBeat.restart()) * m_rate / 1000;
    QStringList nodes;
    for (const NodeRow& row : m_session.facts().nodes) {
        if (row.state == NodeState::Up)
            nodes.append(row.name);
    }
    for (; m_due >= 1; --m_due) {
        if (!nodes.isEmpty() && m_inFlight < mostTrafficInFlight && !m_remover)
            send(nodes.at(QRandomGenerator::global()->bounded(nodes.size())));
    }
}

void Traffic::send(const QString& node)
{
    const qint64 turn = ++m_turns;
    const auto index = static_cast<size_t>(turn % keyCount);
    Cell& cell = m_cells.at(index);
    if (std::exchange(cell.isInFlight, true))
        return;
    ++m_inFlight;
    const bool reads = cell.isWritten && turn % readEvery == 0;
    const auto take = [this, &cell, reads](const ClientResult<ClientValue>& result) {
        cell.isInFlight = false;
        if (result)
            cell.context = result->context;
        cell.isWritten = cell.isWritten || (!reads && (result || result.error().mayExist));
        --m_inFlight;
        const int status = result ? 0 : result.error().status;
        if (status == 401 || status == 403) {
            m_refusal = result.error().message;
            setRate(0);
        }
        removeKeys();
    };
    const Key key = *Key::fromBytes(m_prefix + QByteArray::number(static_cast<qint64>(index)));
    ClientOptions options;
    options.timeoutMs = trafficTimeoutMs;
    if (reads)
        return m_session.source().clientOf(node).get(key, options, this, take);
    m_session.source().clientOf(node).put(key, {.bytes = QByteArray::number(turn), .ttl = valuesLast},
                                          cell.context, options, this, take);
}

// Does nothing until the traffic has ended and its last request is answered.
void Traffic::removeKeys()
{
    if (!isIdle())
        return;
    m_remover = std::make_unique<KeyRemover>(m_session.source().client().nodes());
    m_notRemoved = 0;
    connect(m_remover.get(), &KeyRemover::keyFailed, this, [this] { ++m_notRemoved; });
    connect(m_remover.get(), &KeyRemover::keyFailed, this, &Traffic::endRemoval, Qt::QueuedConnection);
    connect(m_remover.get(), &KeyRemover::keyRemoved, this, &Traffic::endRemoval, Qt::QueuedConnection);
    for (size_t index = 0; index < m_cells.size(); ++index) {
        if (std::exchange(m_cells.at(index), {}).isWritten)
            m_remover->add({m_prefix + QByteArray::number(static_cast<qint64>(index))});
    }
    endRemoval();
}

void Traffic::endRemoval()
{
    if (!m_remover || !m_remover->isIdle())
        return;
    m_remover.reset();
    if (!m_refusal.isEmpty())
        Q_EMIT said(tr("The traffic has ended: %1").arg(m_refusal));
    else if (m_notRemoved > 0 || m_session.facts().sides.size() != 1) // another side may have other versions
        Q_EMIT said(tr("The traffic has ended. Keys that could not be removed expire within %1 minutes.")
                        .arg(valuesLast.count()));
    else
        Q_EMIT said(tr("The traffic has ended, and its keys are removed."));
    Q_EMIT changed();
}

} // namespace ringmaster
