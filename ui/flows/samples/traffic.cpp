// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/samples/traffic.h"

#include <QRandomGenerator>

namespace ringmaster {
namespace {

constexpr int mostTrafficInFlight = 128;
constexpr int trafficTimeoutMs = 2000;
constexpr int readEvery = 3; // the others are writes

QList<QUrl> nodesOfLargestSide(const Session& session)
{
    QList<QUrl> nodes;
    for (const QString& member : session.facts().sides.value(0).members)
        nodes += session.source().clientOf(member).nodes();
    return nodes.isEmpty() ? session.source().client().nodes() : nodes;
}

// True if no write waits in a hint, on a node that is away, or on another side.
bool arePrimariesComplete(const ClusterFacts& facts)
{
    return facts.sides.size() == 1 && std::ranges::all_of(facts.nodes, [](const NodeRow& row) {
               return !row.inRing || (row.state == NodeState::Up && row.hints == 0);
           });
}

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
    Cell& cell = m_cells.at(static_cast<size_t>(++m_turns % keyCount));
    if (std::exchange(cell.isInFlight, true))
        return;
    ++m_inFlight;
    if (cell.context.isEmpty() || m_turns % readEvery != 0)
        return write(cell, node);
    m_session.source().clientOf(node).get(
        *cell.key, {.timeoutMs = trafficTimeoutMs}, this,
        [this, &cell](const ClientResult<ClientValue>& result) { endRequest(cell, result); });
}

void Traffic::write(Cell& cell, const QString& node)
{
    if (!cell.key)
        cell.key = *Key::fromBytes(m_prefix + QByteArray::number(++m_keysUsed));
    const QByteArray value = QByteArray::number(m_turns);
    const auto take = [this, &cell, value, node](const ClientResult<ClientValue>& result) {
        if (result) {
            cell.context = result->context;
        } else if (result.error().mayExist) {
            if (m_doubtful.size() < keyCount)
                m_doubtful.append({*cell.key, value, node});
            else
                ++m_notRemoved;
            cell = {};
        }
        endRequest(cell, result);
    };
    m_session.source().clientOf(node).put(*cell.key, {.bytes = value, .ttl = valuesLast}, cell.context,
                                          {.timeoutMs = trafficTimeoutMs}, this, take);
}

void Traffic::endRequest(Cell& cell, const ClientResult<ClientValue>& result)
{
    cell.isInFlight = false;
    if (!result && (result.error().status == 401 || result.error().status == 403)) {
        m_refusal = result.error().message;
        setRate(0);
    }
    --m_inFlight;
    removeKeys();
}

// Does nothing until the traffic has ended and its last request is answered.
void Traffic::removeKeys()
{
    if (!isIdle())
        return;
    m_remover = std::make_unique<KeyRemover>(nodesOfLargestSide(m_session), m_retries);
    connect(m_remover.get(), &KeyRemover::keyFailed, this, [this] { ++m_notRemoved; });
    connect(m_remover.get(), &KeyRemover::keyFailed, this, &Traffic::endRemoval, Qt::QueuedConnection);
    connect(m_remover.get(), &KeyRemover::keyRemoved, this, &Traffic::endRemoval, Qt::QueuedConnection);
    for (Cell& cell : m_cells) {
        if (!cell.context.isEmpty())
            m_remover->add({cell.key->bytes(), cell.context});
        cell = {};
    }
    for (const DoubtfulWrite& write : std::exchange(m_doubtful, {}))
        removeIfKnown(write);
    endRemoval();
}

// A delete that has not seen the write would become its sibling, so such a key is left to expire.
void Traffic::removeIfKnown(const DoubtfulWrite& write)
{
    const ClusterFacts& facts = m_session.facts();
    const bool seesAll = arePrimariesComplete(facts);
    ClientOptions options{.timeoutMs = trafficTimeoutMs};
    if (seesAll)
        options.quorum = options.primaryQuorum = static_cast<int>(primariesOf(facts, write.key).size());
    const auto take = [this, write, seesAll](const ClientResult<ClientValue>& read) {
        --m_inFlight;
        if (!read ||
            (!seesAll && std::ranges::count(read->siblings, write.value, &ClientSibling::value) == 0))
            ++m_notRemoved;
        else if (!read->siblings.isEmpty())
            m_remover->add({write.key.bytes(), read->context});
        endRemoval();
    };
    ++m_inFlight;
    m_session.source().clientOf(write.node).get(write.key, options, this, take);
}

void Traffic::endRemoval()
{
    if (!m_remover || !m_remover->isIdle() || m_inFlight > 0)
        return;
    m_remover.reset();
    const bool areKeysLeft = std::exchange(m_notRemoved, 0) > 0;
    if (!m_refusal.isEmpty())
        Q_EMIT said(tr("The traffic has ended: %1").arg(m_refusal));
    else if (areKeysLeft)
        Q_EMIT said(tr("The traffic has ended. Keys that could not be removed expire within %1 minutes.")
                        .arg(valuesLast.count()));
    else
        Q_EMIT said(tr("The traffic has ended, and its keys are removed."));
    Q_EMIT changed();
}

} // namespace ringmaster
