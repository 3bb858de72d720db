// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica.h"

#include "nodecore/engine/storage/history_index.h"

namespace ringmaster {

Replica::Replica(Store& store, HintStore& hints, const Clock& clock, Partitioner partitioner)
    : m_records{.store = store, .hints = hints, .clock = clock, .actor = m_actor, .partitioner = partitioner}
{
    hints.reportTo(m_records.integrity);
}

void Replica::rehearseRead(StoreReader& reader, const Key& key) const
{
    (void)reader.durableObject(slot(key), key);
    m_records.hints.rehearseKey(reader, key);
}

void Replica::rehearseWrite(StoreReader& reader, const Key& key) const
{
    const Result<std::optional<QByteArray>> held = reader.latestObject(slot(key), key);
    m_records.hints.rehearseKey(reader, key);
    ExpiryIndex::rehearseKey(reader, key);
    if (const bool isNew = held && !*held; m_records.history && !isNew)
        (void)HistoryIndex::of(reader, key);
}

Result<QByteArray> Replica::usable(Slot at, const Key& key, const QByteArray& bytes)
{
    const Soundness soundness = m_records.verify(key, bytes);
    if (soundness == Soundness::Sound)
        return bytes;
    if (soundness == Soundness::Unchecked)
        return SiblingSet::decode(key, bytes)->encoded();
    m_records.foundUnsound(at, key, soundness);
    return damagedCopy();
}

Result<QByteArray> Replica::read(Slot at, const Key& key)
{
    if (isHeldBack(key))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("it is changing its actor, and then repeats its running writes"));
    const Result<std::optional<QByteArray>> held = m_records.store.durableObject(at, key);
    if (!held)
        return std::unexpected(held.error());
    return *held ? usable(at, key, **held) : QByteArray();
}

std::optional<Error> Replica::whyAbsenceIsUnproven(Slot at) const
{
    if (!m_mayLack || !m_mayLack(at))
        return std::nullopt;
    return Error{ErrorCode::Unavailable,
                 QStringLiteral("it has not been compared with the other replicas since its data folder was "
                                "moved or its disk was lost")};
}

// A tombstone proves no more than an absent key, because the missing data may include a later value.
Result<QByteArray> Replica::readWithHints(Slot at, const Key& key)
{
    Result<QByteArray> held = ownWithHints(at, key);
    const std::optional<Error> why = held ? whyAbsenceIsUnproven(at) : std::nullopt;
    if (!why)
        return held;
    if (!held->isEmpty()) {
        const Result<SiblingSet> set = SiblingSet::decode(key, *held);
        if (!set || set->hasValue())
            return held;
    }
    return std::unexpected(*why);
}

std::optional<QByteArray> Replica::unverifiedCopy(Slot at, const Key& key)
{
    if (isHeldBack(key) || m_records.hints.holds(key))
        return std::nullopt;
    Result<std::optional<QByteArray>> held = m_records.store.durableObject(at, key);
    if (!held || (*held ? !SiblingSet::hasChecksums(**held) : whyAbsenceIsUnproven(at).has_value()))
        return std::nullopt;
    return std::move(*held).value_or(QByteArray());
}

std::optional<DecodedSet> Replica::usualCopy(const Key& key)
{
    const Slot at = slot(key);
    std::optional<QByteArray> held = unverifiedCopy(at, key);
    if (!held && m_records.hints.holds(key)) {
        if (Result<QByteArray> merged = readWithHints(at, key))
            held = std::move(*merged);
    }
    if (!held)
        return std::nullopt;
    if (held->isEmpty())
        return DecodedSet();
    Result<SiblingSet> set = decode(key, *held);
    if (!set || (!set->hasValue() && whyAbsenceIsUnproven(at)))
        return std::nullopt;
    return DecodedSet{std::move(*held), std::move(*set)};
}

Result<QByteArray> Replica::ownWithHints(Slot at, const Key& key)
{
    Result<QByteArray> own = read(at, key);
    if (!own || m_records.hints.isEmpty())
        return own;
    Result<SiblingSet> kept = m_records.hints.durableFor(key);
    if (!kept)
        return std::unexpected(kept.error());
    if (kept->isEmpty())
        return own;
    if (!own->isEmpty()) {
        const Result<SiblingSet> set = SiblingSet::decode(key, *own);
        if (!set)
            return std::unexpected(set.error());
        std::vector<Dot> contradictions;
        kept->merge(*set, &contradictions);
        m_records.integrity.foundContradictions(key, contradictions);
    }
    return kept->encoded();
}

QByteArray Replica::arriving(const Key& key, const QByteArray& durable)
{
    if (m_minter.isMinting(key))
        return durable;
    return m_records.store.latestObject(slot(key), key).value_or(std::nullopt).value_or(durable);
}

Result<Replica::HeldHashes> Replica::heldHashes(const Key& key)
{
    const Slot at = slot(key);
    const auto durable = m_records.store.durableObject(at, key);
    if (!durable)
        return std::unexpected(durable.error());
    const auto latest = m_records.store.latestObject(at, key);
    if (!latest)
        return std::unexpected(latest.error());
    HeldHashes hashes;
    if (*durable)
        hashes.durable = recordHash(key, **durable);
    if (*latest)
        hashes.latest = *latest == *durable ? hashes.durable : recordHash(key, **latest);
    return hashes;
}

size_t Replica::forget(const std::vector<Reaped>& keys, bool evenValues)
{
    WriteBatch batch;
    quint64 floor = 0;
    for (const Reaped& one : keys) {
        const Slot at = slot(one.key);
        const auto bytes = m_records.store.latestObject(at, one.key);
        if (!bytes || !*bytes || recordHash(one.key, **bytes) != one.hash)
            continue;
        const Result<HeldSet> held = m_records.latest(at, one.key);
        if (!held || held->wasUnsound || (held->set.hasValue() && !evenValues))
            continue;
        floor = std::max(floor, held->set.context().counterOf(m_actor.id()));
        batch.removeObject(at, one.key);
        if (held->mayBeIndexed)
            m_records.expiries.update(batch, one.key, {});
    }
    const size_t reaped = batch.objects.size();
    if (reaped == 0)
        return 0;
    m_actor.raiseCounterFloor(floor, batch);
    // If the store refuses this, the keys remain as they were.
    m_records.store.write(std::move(batch), [](const Result<void>&) {});
    return reaped;
}

} // namespace ringmaster
