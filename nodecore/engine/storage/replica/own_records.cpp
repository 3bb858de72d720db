// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/own_records.h"

namespace ringmaster {

std::unexpected<Error> damagedCopy()
{
    return failure(ErrorCode::Damaged,
                   QStringLiteral("this node's copy of the key is damaged and is being repaired"));
}

void OwnRecords::foundUnsound(Slot at, const Key& key, Soundness how)
{
    integrity.foundDamaged(key, {at, how, actor.id(), false});
}

Soundness OwnRecords::verify(const Key& key, const QByteArray& bytes)
{
    const bool isLarge = bytes.size() >= RecentSets::leastBytes && SiblingSet::hasChecksums(bytes);
    return isLarge && recent.decode(key, bytes) ? Soundness::Sound : SiblingSet::verify(key, bytes);
}

Result<HeldSet> OwnRecords::latest(Slot at, const Key& key)
{
    Result<std::optional<QByteArray>> bytes = store.latestObject(at, key);
    if (!bytes)
        return std::unexpected(bytes.error());
    HeldSet held;
    if (!*bytes)
        return held;
    Result<SiblingSet> set = recent.decode(key, **bytes).or_else([&](const Error&) {
        return SiblingSet::decodeForRepair(key, **bytes);
    });
    if (!set) {
        foundUnsound(at, key, Soundness::Damaged);
        const IntegrityLog::Damaged* damaged = integrity.find(key);
        if (damaged == nullptr || damaged->actor == actor.id())
            return damagedCopy();
        held.set.markIncomplete();
        held.hasOtherBytes = held.isDamaged = held.wasUnsound = held.mayBeIndexed = true;
        return held;
    }
    held.set = std::move(*set);
    held.isDamaged = held.set.hasDamagedVersion();
    held.wasUnsound = !held.set.isSound();
    held.mayBeIndexed = held.wasUnsound || held.set.hasExpiry();
    held.hasOtherBytes = held.isDamaged || !SiblingSet::hasChecksums(**bytes);
    held.stored = std::move(**bytes);
    if (held.wasUnsound)
        foundUnsound(at, key, held.isDamaged ? Soundness::DamagedVersion : Soundness::Incomplete);
    return held;
}

Result<HeldSet> OwnRecords::latestWithHints(Slot at, const Key& key)
{
    // The dots in a damaged hint are unknown.
    if (hints.hasDamaged()) {
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral("This node has found a damaged hint and changes its actor before it writes "
                           "again. Nothing was written; try again."));
    }
    Result<HeldSet> held = latest(at, key);
    if (!held || !hints.holds(key))
        return held;
    const Result<SiblingSet> kept = hints.latestFor(key);
    if (!kept)
        return std::unexpected(kept.error());
    std::vector<Dot> contradictions;
    held->set.merge(*kept, &contradictions);
    integrity.foundContradictions(key, contradictions);
    return held;
}

void OwnRecords::put(RecordBatch& batch, Slot at, const Key& key, const HeldSet& held)
{
    batch.putObject(at, key, held.encoded.isEmpty() ? held.set.encoded() : held.encoded, held.set.hasValue());
    batch.objects.back().replacesDamaged = held.isDamaged;
    recent.remember(key, batch.objects.back().bytes.value_or(QByteArray()), held.set);
    // A damaged TTL might be too short, so a damaged set keeps the due times that it had.
    if ((held.mayBeIndexed || held.set.hasExpiry()) && !held.set.hasDamagedVersion())
        expiries.update(batch, key, held.set, held.mayBeIndexed);
    if (held.wasUnsound && held.set.isSound())
        batch.healed.push_back(key);
}

void OwnRecords::commit(RecordBatch&& batch, Store::WriteDone done)
{
    if (!batch.healed.empty()) {
        done = [this, healed = std::move(batch.healed), then = std::move(done)](const Result<void>& stored) {
            for (const Key& key : healed) {
                if (stored)
                    integrity.foundRepaired(key);
            }
            if (then)
                then(stored);
        };
    }
    store.write(std::move(batch), std::move(done));
}

} // namespace ringmaster
