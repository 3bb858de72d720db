// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/promises.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/checked_bytes.h"

#include <optional>
#include <utility>

namespace ringmaster::strict {

namespace {

constexpr QByteArrayView ceilingEntry = "promise ceiling";
constexpr quint64 ceilingStep = 50'000;

} // namespace

bool Promises::load()
{
    const auto stored = m_store.side(SideTable::Meta, ceilingEntry.toByteArray());
    if (!stored || !*stored || isMutant(Mutant::ForgetPromises))
        return stored.has_value();
    ByteReader from = checkedReader(ceilingEntry, **stored);
    m_ceiling = m_durableCeiling = from.varint();
    promiseForAllKeys(m_ceiling);
    return !from.failed();
}

wire::BallotRange Promises::draw(quint64 count)
{
    const quint64 first = m_highest + 1;
    m_highest += count;
    return {first, m_highest};
}

quint64 Promises::promised(const Key& key) const
{
    const quint64* own = m_ofKeys.find(checksumOf(key.bytes()));
    return std::max(m_floor, own ? *own : 0);
}

void Promises::promise(const Key& key, quint64 number)
{
    observe(number);
    if (const std::optional<quint64> dropped = m_ofKeys.set(checksumOf(key.bytes()), number))
        promiseForAllKeys(*dropped);
}

void Promises::promiseForAllKeys(quint64 number)
{
    observe(number);
    m_floor = std::max(m_floor, number);
}

void Promises::whenDurable(quint64 number, Store::WriteDone done)
{
    if (number > m_durableCeiling)
        return storeCeiling(std::move(done));
    stayAhead();
    done({});
}

void Promises::stayAhead()
{
    if (m_highest + ceilingStep / 2 > m_ceiling)
        storeCeiling([](const Result<void>&) {});
}

void Promises::storeCeiling(Store::WriteDone done)
{
    m_ceiling = std::max(m_ceiling, m_highest + ceilingStep);
    ByteWriter entry;
    entry.varint(m_ceiling);
    WriteBatch batch;
    batch.put(SideTable::Meta, ceilingEntry.toByteArray(), withChecksum(ceilingEntry, entry));
    batch.isSynced = true;
    m_store.write(std::move(batch),
                  [this, ceiling = m_ceiling, done = std::move(done)](const Result<void>& stored) {
                      if (stored)
                          m_durableCeiling = ceiling;
                      done(stored);
                  });
}

} // namespace ringmaster::strict
