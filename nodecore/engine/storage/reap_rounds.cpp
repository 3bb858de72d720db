// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/reap_rounds.h"

#include "nodecore/base/bytes.h"

#include <algorithm>

namespace ringmaster {

namespace {

// In SideTable::Meta: the highest, the voted and the reaped round, as u64.
constexpr QByteArrayView roundsEntryName = "reap rounds";

} // namespace

Result<void> ReapRounds::load()
{
    const auto entry = m_store.side(SideTable::Meta, roundsEntryName.toByteArray());
    if (!entry)
        return std::unexpected(entry.error());
    if (!*entry)
        return {};
    ByteReader from(**entry);
    m_highest = from.u64();
    m_voted = from.u64();
    m_reaped = from.u64();
    if (!from.finished())
        return failure(ErrorCode::Damaged,
                       QStringLiteral("The rounds of reaping in the data folder cannot be read."));
    m_wasNumbered = m_isStored = true;
    return {};
}

void ReapRounds::propose(quint64 round, Store::WriteDone done)
{
    m_highest = std::max(m_highest, round);
    store(std::move(done));
}

void ReapRounds::vote(quint64 round, Store::WriteDone done)
{
    m_voted = std::max(m_voted, round);
    propose(round, std::move(done));
}

void ReapRounds::noteReaped(quint64 round)
{
    adopt(0, round);
}

void ReapRounds::adopt(quint64 voted, quint64 reaped)
{
    if (voted <= m_voted && reaped <= m_reaped)
        return;
    m_reaped = std::max(m_reaped, reaped);
    vote(voted, nullptr);
}

void ReapRounds::keepStored()
{
    if (!m_isStored)
        store(nullptr);
}

void ReapRounds::store(Store::WriteDone done)
{
    ByteWriter to;
    to.u64(m_highest);
    to.u64(m_voted);
    to.u64(m_reaped);
    WriteBatch batch;
    batch.put(SideTable::Meta, roundsEntryName.toByteArray(), to.take());
    batch.isSynced = true;
    m_isStored = true;
    m_store.write(std::move(batch), [this, done = std::move(done)](const Result<void>& stored) {
        if (!stored)
            m_isStored = false;
        if (done)
            done(stored);
    });
}

} // namespace ringmaster
