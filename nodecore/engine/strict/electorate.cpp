// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/electorate.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/checked_bytes.h"

namespace ringmaster::strict {

namespace {

constexpr QByteArrayView historyEntry = "ring history";
constexpr quint64 largestMarkStep = quint64{1} << 32;

} // namespace

bool Electorate::load()
{
    const auto stored = m_ports.store.side(SideTable::Meta, historyEntry.toByteArray());
    if (!stored || !*stored)
        return stored.has_value();
    ByteReader from = checkedReader(historyEntry, **stored);
    m_isRecovering = from.u8() != 0;
    m_history = RingHistory::decode(from);
    m_view = m_digest = m_history.digest();
    return !from.failed();
}

bool Electorate::isPrimary(NodeId node, const Key& key) const
{
    return !m_history.isEmpty() && m_history.deciding().isPrimary(node, m_ports.replica.slot(key));
}

void Electorate::begin()
{
    m_history.append(m_ports.membership.table().ringMembers(), m_ports.peers.ring().replicas());
    storeIfChanged();
}

void Electorate::followRing()
{
    const HashRing& ring = m_ports.peers.ring();
    if (!m_history.isEmpty() && !ring.isEmpty() && m_history.decidingDigest() != ring.digestNumber())
        begin();
    else
        storeIfChanged();
}

void Electorate::merge(const RingHistory& theirs)
{
    // The node may have voted with another disk.
    if (m_history.isEmpty() && theirs.includes(m_ports.peers.self()) &&
        (!m_ports.membership.settings().strict.isEmpty() || m_ports.decidesConditions()))
        doubt();
    m_history.merge(theirs);
    followRing();
}

void Electorate::retireEarlierTerms()
{
    m_history.retireEarlierTerms();
    storeIfChanged();
}

void Electorate::doubt()
{
    if (isMutant(Mutant::VoteWhileRefilling))
        return;
    m_isRecovering = true;
    m_mark.reset();
    storeIfChanged();
}

void Electorate::recovered()
{
    m_isRecovering = false;
    store();
}

void Electorate::storeIfChanged()
{
    const NodeId self = m_ports.peers.self();
    if (m_isRecovering && !m_history.isEmpty() && m_mark != m_history.markOf(self)) {
        m_mark = m_history.markOf(self) + 1 + m_ports.random.below(largestMarkStep);
        m_history.raiseMark(self, *m_mark);
    }
    if (const quint64 digest = m_history.digest(); digest != m_digest) {
        m_digest = digest;
        m_view = 0;
        store();
        m_changed();
    }
}

void Electorate::store()
{
    ByteWriter entry;
    entry.u8(m_isRecovering ? 1 : 0);
    m_history.encode(entry);
    WriteBatch batch;
    batch.put(SideTable::Meta, historyEntry.toByteArray(), withChecksum(historyEntry, entry));
    batch.isSynced = true;
    m_ports.store.write(std::move(batch), [this, digest = m_digest](const Result<void>& stored) {
        if (!stored) {
            m_ports.timers.cancel(std::exchange(m_retry, m_ports.after(storeRetry, [this] { store(); })));
        } else if (digest == m_digest) {
            m_view = digest;
            m_changed();
        }
    });
}

} // namespace ringmaster::strict
