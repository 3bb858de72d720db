// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/record_mender.h"

namespace ringmaster {

namespace {

// The `live` flag of a record is stored beside the set, without a checksum, and listings rely on it.
bool isMislabelled(const ObjectRecord& record)
{
    const Result<SiblingSet> set = SiblingSet::decode(record.key, record.bytes);
    return set && set->hasValue() != record.live;
}

} // namespace

void RecordMender::inspect(const ObjectRecord& onDisk)
{
    const Soundness soundness = SiblingSet::verify(onDisk.key, onDisk.bytes);
    if (soundness == Soundness::Sound && SiblingSet::hasExpiry(onDisk.bytes))
        renewExpiries(onDisk.key);
    if (soundness == Soundness::Sound && !isMislabelled(onDisk))
        return;
    if (soundness == Soundness::Sound)
        return correctLabel(onDisk.slot, onDisk.key);
    if (soundness == Soundness::Unchecked)
        return renewFormat(onDisk.key);
    const Result<std::optional<QByteArray>> bytes = m_records.store.latestObject(onDisk.slot, onDisk.key);
    if (!bytes || !*bytes)
        return;
    m_records.foundUnsound(onDisk.slot, onDisk.key, soundness);
    Result<HeldSet> held = m_records.latest(onDisk.slot, onDisk.key);
    if (!held || held->wasUnsound)
        return;
    RecordBatch batch;
    m_records.put(batch, onDisk.slot, onDisk.key, *held);
    batch.healed = {onDisk.key};
    m_records.commit(std::move(batch), nullptr);
}

void RecordMender::correctLabel(Slot at, const Key& key)
{
    Result<HeldSet> held = m_records.latest(at, key);
    if (!held || held->wasUnsound || held->set.isEmpty())
        return;
    m_records.foundUnsound(at, key, Soundness::DamagedVersion);
    RecordBatch batch;
    m_records.put(batch, at, key, *held);
    batch.objects.back().replacesDamaged = true;
    batch.healed = {key};
    m_records.commit(std::move(batch), nullptr);
}

void RecordMender::heal(const Key& key, const SiblingSet& others, Heard heard, std::function<void(bool)> done)
{
    const Slot at = m_records.slot(key);
    Result<HeldSet> held = m_records.latest(at, key);
    if (!held)
        return done(false);
    std::vector<Dot> contradictions;
    bool changed = held->set.merge(others, &contradictions);
    m_records.integrity.foundContradictions(key, contradictions);
    // An empty set would claim that the key was never written, which is unknown.
    if (heard != Heard::Some && held->set.isIncomplete() && !held->set.isEmpty()) {
        held->set.markComplete();
        changed = true;
    }
    const bool isSound = held->set.isSound() && !held->set.isEmpty();
    if (heard == Heard::AllForGood && !isSound)
        m_records.integrity.beyondRepair(key);
    if (held->wasUnsound && !changed)
        return done(false);
    RecordBatch batch;
    batch.isRestoring = true; // a full disk takes it too, or the key could be neither read nor backed up
    if (held->wasUnsound)
        m_records.put(batch, at, key, *held);
    else
        batch.healed.push_back(
            key); // another write has already repaired it, and will be durable before this one
    m_records.commit(std::move(batch), [isSound, done = std::move(done)](const Result<void>& stored) {
        done(stored && isSound);
    });
}

void RecordMender::renewExpiries(const Key& key)
{
    const Result<HeldSet> held = m_records.latest(m_records.slot(key), key);
    if (!held || held->isDamaged)
        return;
    RecordBatch batch;
    m_records.expiries.mend(batch, key, held->set);
    if (!batch.side.empty())
        m_records.commit(std::move(batch), [](const Result<void>&) {}); // refused: the next scrub repeats it
}

void RecordMender::renewFormat(const Key& key)
{
    const Slot at = m_records.slot(key);
    const Result<std::optional<QByteArray>> bytes = m_records.store.latestObject(at, key);
    if (!bytes || !*bytes || SiblingSet::hasChecksums(**bytes))
        return;
    const Result<HeldSet> held = m_records.latest(at, key);
    if (!held || held->wasUnsound)
        return;
    RecordBatch batch;
    m_records.put(batch, at, key, *held);
    m_records.integrity.foundUnchecked();
    // If the store refuses this, the record remains as it was.
    m_records.commit(std::move(batch), [](const Result<void>&) {});
}

} // namespace ringmaster
