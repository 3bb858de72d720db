// SPDX-License-Identifier: GPL-3.0-or-later
// Replica: reads with checksums, and handles damaged copies.
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/sole_value.h"

namespace ringmaster {

namespace {

tl::unexpected<Error> damagedCopy()
{
    return failure(ErrorCode::Damaged,
                   QStringLiteral("this node's copy of the key is damaged and is being repaired"));
}

} // namespace

void Replica::foundUnsound(Slot at, const Key& key, Soundness how)
{
    m_integrity.foundDamaged(key, {at, how, m_actor, false});
}

Result<QByteArray> Replica::usable(Slot at, const Key& key, const QByteArray& bytes)
{
    const Soundness soundness = SiblingSet::verify(key, bytes);
    if (soundness == Soundness::Sound)
        return bytes;
    if (soundness == Soundness::Unchecked)
        return SiblingSet::decode(key, bytes)->encoded();
    foundUnsound(at, key, soundness);
    return damagedCopy();
}

Result<QByteArray> Replica::read(Slot at, const Key& key)
{
    if (m_heldBack.contains(key))
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("it is changing its actor, and then repeats its running writes"));
    const Result<std::optional<QByteArray>> held = m_store.durableObject(at, key);
    if (!held)
        return tl::make_unexpected(held.error());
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
    return tl::make_unexpected(*why);
}

std::optional<QByteArray> Replica::unverifiedCopy(Slot at, const Key& key)
{
    if (m_heldBack.contains(key) || m_hints.holds(key))
        return std::nullopt;
    Result<std::optional<QByteArray>> held = m_store.durableObject(at, key);
    if (!held || (*held ? !SiblingSet::hasChecksums(**held) : whyAbsenceIsUnproven(at).has_value()))
        return std::nullopt;
    return std::move(*held).value_or(QByteArray());
}

std::optional<Replica::DecodedSet> Replica::usualCopy(const Key& key)
{
    const Slot at = slot(key);
    std::optional<QByteArray> held = unverifiedCopy(at, key);
    if (!held && m_hints.holds(key)) {
        if (Result<QByteArray> merged = readWithHints(at, key))
            held = std::move(*merged);
    }
    if (!held)
        return std::nullopt;
    if (held->isEmpty())
        return DecodedSet();
    Result<SiblingSet> set = SiblingSet::decode(key, *held);
    if (!set || (!set->hasValue() && whyAbsenceIsUnproven(at)))
        return std::nullopt;
    return DecodedSet{std::move(*held), std::move(*set)};
}

Result<QByteArray> Replica::ownWithHints(Slot at, const Key& key)
{
    Result<QByteArray> own = read(at, key);
    if (!own || m_hints.isEmpty())
        return own;
    Result<SiblingSet> kept = m_hints.durableFor(key);
    if (!kept)
        return tl::make_unexpected(kept.error());
    if (kept->isEmpty())
        return own;
    if (!own->isEmpty()) {
        const Result<SiblingSet> set = SiblingSet::decode(key, *own);
        if (!set)
            return tl::make_unexpected(set.error());
        std::vector<Dot> contradictions;
        kept->merge(*set, &contradictions);
        m_integrity.foundContradictions(key, contradictions);
    }
    return kept->encoded();
}

Result<Replica::Held> Replica::latest(Slot at, const Key& key)
{
    Result<std::optional<QByteArray>> bytes = m_store.latestObject(at, key);
    if (!bytes)
        return tl::make_unexpected(bytes.error());
    Held held;
    if (!*bytes)
        return held;
    Result<SiblingSet> set = SiblingSet::decodeForRepair(key, **bytes);
    if (!set)
        return replaceDamaged(at, key);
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

// Replaces a record that is damaged completely.
Result<Replica::Held> Replica::replaceDamaged(Slot at, const Key& key)
{
    foundUnsound(at, key, Soundness::Damaged);
    const IntegrityLog::Damaged* damaged = m_integrity.find(key);
    if (damaged == nullptr || damaged->actor == m_actor)
        return damagedCopy();
    Held held;
    held.set.markIncomplete();
    held.hasOtherBytes = held.isDamaged = held.wasUnsound = held.mayBeIndexed = true;
    return held;
}

// Returns the basis of the next write. Includes hints, because a dot of this node may exist only in a hint
// from a time when it was no replica of the key.
Result<Replica::Held> Replica::latestWithHints(Slot at, const Key& key)
{
    // The dots in a damaged hint are unknown.
    if (m_hints.hasDamaged()) {
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral("This node has found a damaged hint and changes its actor before it writes "
                           "again. Nothing was written; try again."));
    }
    Result<Held> held = latest(at, key);
    if (!held || !m_hints.holds(key))
        return held;
    const Result<SiblingSet> kept = m_hints.latestFor(key);
    if (!kept)
        return tl::make_unexpected(kept.error());
    std::vector<Dot> contradictions;
    held->set.merge(*kept, &contradictions);
    m_integrity.foundContradictions(key, contradictions);
    return held;
}

bool Replica::canMint(const Key& key)
{
    const Slot at = slot(key);
    const Result<std::optional<QByteArray>> bytes = m_store.latestObject(at, key);
    if (!bytes || m_hints.hasDamaged())
        return false;
    if (!*bytes || soleValueIn(key, **bytes))
        return true;
    const Soundness soundness = SiblingSet::verify(key, **bytes);
    if (soundness <= Soundness::Incomplete)
        return true;
    foundUnsound(at, key, soundness);
    const IntegrityLog::Damaged* damaged = m_integrity.find(key);
    const bool startsAfresh = soundness == Soundness::Damaged && damaged && damaged->actor != m_actor;
    return startsAfresh || (damaged && damaged->isBeyondRepair);
}

void Replica::put(WriteBatch& batch, Slot at, const Key& key, const Held& held)
{
    batch.putObject(at, key, held.encoded.isEmpty() ? held.set.encoded() : held.encoded, held.set.hasValue());
    batch.objects.back().replacesDamaged = held.isDamaged;
    // A damaged TTL might be too short, so a damaged set keeps the due times that it had.
    if ((held.mayBeIndexed || held.set.hasExpiry()) && !held.set.hasDamagedVersion())
        m_expiries.update(batch, key, held.set);
    if (held.wasUnsound && held.set.isSound())
        m_healed.push_back(key);
}

void Replica::renewExpiries(const Key& key)
{
    const Result<Held> held = latest(slot(key), key);
    if (!held || held->isDamaged)
        return;
    WriteBatch batch;
    m_expiries.update(batch, key, held->set);
    if (!batch.side.empty())
        m_store.write(std::move(batch), [](const Result<void>&) {}); // refused: the next scrub repeats it
}

std::function<void(Result<void>)> Replica::noting(std::vector<Key> healed,
                                                  std::function<void(Result<void>)> done)
{
    if (healed.empty())
        return done;
    return [this, healed = std::move(healed), done = std::move(done)](Result<void> stored) {
        for (const Key& key : healed) {
            if (stored)
                m_integrity.foundRepaired(key);
        }
        done(std::move(stored));
    };
}

void Replica::heal(const Key& key, const SiblingSet& others, Heard heard, std::function<void(bool)> done)
{
    const Slot at = slot(key);
    Result<Held> held = latest(at, key);
    if (!held)
        return done(false);
    std::vector<Dot> contradictions;
    bool changed = held->set.merge(others, &contradictions);
    m_integrity.foundContradictions(key, contradictions);
    // An empty set would claim that the key was never written, which is unknown.
    if (heard != Heard::Some && held->set.isIncomplete() && !held->set.isEmpty()) {
        held->set.markComplete();
        changed = true;
    }
    const bool isSound = held->set.isSound() && !held->set.isEmpty();
    if (heard == Heard::AllForGood && !isSound)
        m_integrity.beyondRepair(key);
    if (held->wasUnsound && !changed)
        return done(false);
    WriteBatch batch;
    batch.isRestoring = true; // a full disk takes it too, or the key could be neither read nor backed up
    m_healed.clear();
    if (held->wasUnsound)
        put(batch, at, key, *held);
    else
        m_healed.push_back(key); // another write has already repaired it, and will be durable before this one
    m_store.write(std::move(batch), noting(std::exchange(m_healed, {}),
                                           [isSound, done = std::move(done)](const Result<void>& stored) {
                                               done(stored && isSound);
                                           }));
}

void Replica::renewFormat(const Key& key)
{
    const Slot at = slot(key);
    const Result<std::optional<QByteArray>> bytes = m_store.latestObject(at, key);
    if (!bytes || !*bytes || SiblingSet::hasChecksums(**bytes))
        return;
    const Result<Held> held = latest(at, key);
    if (!held || held->wasUnsound)
        return;
    WriteBatch batch;
    put(batch, at, key, *held);
    m_integrity.foundUnchecked();
    // If the store refuses this, the record remains as it was.
    m_store.write(std::move(batch), [](const Result<void>&) {});
}

namespace {

// The `live` flag of a record is stored beside the set, without a checksum, and listings rely on it.
bool isMislabelled(const ObjectRecord& record)
{
    const Result<SiblingSet> set = SiblingSet::decode(record.key, record.bytes);
    return set && set->hasValue() != record.live;
}

} // namespace

void Replica::correctLabel(Slot at, const Key& key)
{
    Result<Held> held = latest(at, key);
    if (!held || held->wasUnsound || held->set.isEmpty())
        return;
    foundUnsound(at, key, Soundness::DamagedVersion);
    WriteBatch batch;
    put(batch, at, key, *held);
    batch.objects.back().replacesDamaged = true;
    m_store.write(std::move(batch), noting({key}, [](const Result<void>&) {}));
}

void Replica::inspect(const ObjectRecord& onDisk)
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
    const Result<std::optional<QByteArray>> bytes = m_store.latestObject(onDisk.slot, onDisk.key);
    if (!bytes || !*bytes)
        return;
    foundUnsound(onDisk.slot, onDisk.key, soundness);
    Result<Held> held = latest(onDisk.slot, onDisk.key);
    if (!held || held->wasUnsound)
        return;
    WriteBatch batch;
    put(batch, onDisk.slot, onDisk.key, *held);
    m_store.write(std::move(batch), noting({onDisk.key}, [](const Result<void>&) {}));
}

} // namespace ringmaster
