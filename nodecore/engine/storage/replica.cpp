// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/history_index.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/version/crdt/delta.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/seen.h"

#include <QSet>

namespace ringmaster {

Replica::Replica(Store& store, HintStore& hints, const Clock& clock, Partitioner partitioner)
    : m_store(store)
    , m_hints(hints)
    , m_clock(clock)
    , m_partitioner(partitioner)
{
    m_hints.reportTo(m_integrity);
}

namespace {

QByteArray counterFloorName()
{
    return QByteArrayLiteral("counter floor");
}

// Other nodes and clients receive an incomplete set like any other.
SiblingSet asComplete(SiblingSet set)
{
    set.markComplete();
    return set;
}

bool coversDamage(const VersionVector& context, const SiblingSet& set)
{
    if (!set.hasDamagedVersion())
        return true;
    const std::optional<VersionVector> damaged = set.contextOfDamaged();
    return damaged && context.descends(*damaged);
}

} // namespace

Result<void> Replica::load()
{
    const auto stored = m_store.side(SideTable::Meta, counterFloorName());
    if (!stored)
        return tl::make_unexpected(stored.error());
    if (!*stored)
        return {};
    ByteReader from(**stored);
    m_counterFloor = from.varint();
    if (!from.finished())
        return failure(ErrorCode::Damaged,
                       QStringLiteral("The data folder's record of reaped keys cannot be read."));
    return {};
}

void Replica::rehearseRead(StoreReader& reader, const Key& key) const
{
    (void)reader.durableObject(slot(key), key);
    m_hints.rehearseKey(reader, key);
}

void Replica::rehearseWrite(StoreReader& reader, const Key& key) const
{
    const Result<std::optional<QByteArray>> held = reader.latestObject(slot(key), key);
    m_hints.rehearseKey(reader, key);
    ExpiryIndex::rehearseKey(reader, key);
    if (const bool isNew = held && !*held; m_history && !isNew)
        (void)HistoryIndex::of(reader, key);
}

Result<Replica::HeldHashes> Replica::heldHashes(const Key& key)
{
    const Slot at = slot(key);
    const auto durable = m_store.durableObject(at, key);
    if (!durable)
        return tl::make_unexpected(durable.error());
    const auto latest = m_store.latestObject(at, key);
    if (!latest)
        return tl::make_unexpected(latest.error());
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
    quint64 floor = m_counterFloor;
    for (const Reaped& one : keys) {
        const Slot at = slot(one.key);
        const auto bytes = m_store.latestObject(at, one.key);
        if (!bytes || !*bytes || recordHash(one.key, **bytes) != one.hash)
            continue;
        const Result<Held> held = latest(at, one.key);
        if (!held || held->wasUnsound || (held->set.hasValue() && !evenValues))
            continue;
        floor = std::max(floor, held->set.context().counterOf(m_actor));
        batch.removeObject(at, one.key);
        if (held->mayBeIndexed)
            m_expiries.update(batch, one.key, {});
    }
    const size_t reaped = batch.objects.size();
    if (reaped == 0)
        return 0;
    if (floor > m_counterFloor && !isMutant(Mutant::ForgetReapedCounters)) {
        m_counterFloor = floor;
        ByteWriter to;
        to.varint(floor);
        batch.put(SideTable::Meta, counterFloorName(), to.take());
    }
    // If the store refuses this, the keys remain as they were.
    m_store.write(std::move(batch), [](const Result<void>&) {});
    return reaped;
}

quint64 Replica::counterHeld(const Key& key)
{
    const Result<Held> held = latest(slot(key), key);
    return held ? held->set.context().counterOf(m_actor) : 0;
}

// Every dot of this actor that anybody has seen is durable in this store, or was reaped below the counter
// floor. A dot that is unknown was either never minted, or lost when the store was restored; then this actor
// must not mint again.
Result<void> Replica::checkContext(const Held& held, const VersionVector& context)
{
    const quint64 seen = context.counterOf(m_actor);
    if (seen <= m_counterFloor || seen <= held.set.context().counterOf(m_actor) ||
        isMutant(Mutant::ReuseActor))
        return {};
    actorIsSpent();
    return failure(
        ErrorCode::Malformed,
        QStringLiteral("The context names a version by this node that this node does not know. Nothing was "
                       "written. Read the key again and write with the context of that read."));
}

Result<Replica::Minted> Replica::mintOnto(const Key& key, Held& held, Edit edit)
{
    const auto damaged = [] {
        return failure(
            ErrorCode::Damaged,
            QStringLiteral("This node's copy of the key is damaged and is being repaired. Nothing was "
                           "written; try again."));
    };
    if (!isStillMet(edit.precondition, held.set, edit.context) && !isMutant(Mutant::CheckConditionsOnce))
        return failure(ErrorCode::PreconditionFailed,
                       QStringLiteral("The key has changed in the meantime. Nothing was written."));
    // Giving a version another dot computes a new checksum, which would make damage look sound.
    const IntegrityLog::Damaged* record = m_integrity.find(key);
    const bool isBeyondRepair = record && record->isBeyondRepair;
    const bool replacesUnread = edit.replacesAll && !isBeyondRepair && !coversDamage(edit.context, held.set);
    const bool hasStates = crdt::concerns(edit, held.set);
    const bool losesState = hasStates && !isBeyondRepair && held.set.hasDamagedVersion();
    if (replacesUnread || losesState || (!edit.replaces.empty() && held.set.hasDamagedVersion()))
        return damaged();
    if (edit.replacesAll)
        edit.context.merge(held.set.context());
    if (m_history)
        edit.metadata = withSeen(edit.metadata, seenBy(edit));
    Minted minted;
    if (isMutant(edit.content ? Mutant::SkipContextOnWrite : Mutant::SkipContextOnDelete))
        edit.context = {};
    // The new version replaces damaged versions that no node has a sound copy of.
    if (isBeyondRepair)
        edit.context.merge(held.set.contextOfDamaged().value_or(VersionVector()));
    minted.written = m_clock.wallNow();
    if (edit.endsAt)
        edit.metadata =
            withTtl(edit.metadata, ttlEndingAt(edit.endsAt, ttlIn(edit.metadata), minted.written));
    const auto minterFor = [&, takesSpare =
                                   edit.wantsOwnContext || edit.isUpdate](const VersionVector& context) {
        const SpareActors::Minter own{m_actor, m_counterFloor};
        return takesSpare && m_spares ? m_spares->take(held.set, context, minted.written).value_or(own) : own;
    };
    if (hasStates) {
        const auto written = crdt::write(std::move(edit), held.set, key, minterFor, minted.written);
        if (!written)
            return tl::make_unexpected(written.error());
        minted.dot = written->dot;
        minted.written = written->at;
    } else {
        const auto [actor, floor] = minterFor(edit.context);
        minted.dot = apply(std::move(edit), held.set, key, actor, minted.written, floor);
    }
    if (held.set.hasDamagedVersion())
        return damaged();
    if (held.set.isIncomplete())
        minted.encoded = asComplete(held.set).encoded();
    else
        minted.encoded = held.encoded = held.set.encoded();
    return minted;
}

namespace {

qsizetype valueBytes(const SiblingSet& set)
{
    qsizetype bytes = 0;
    for (const Sibling& sibling : set.allSiblings())
        bytes += sibling.value.size() +
                 metadataField(sibling.metadata, metadata_tag::crdtRemains).value_or(QByteArrayView()).size();
    return bytes;
}

} // namespace

Result<void> Replica::checkBounds(Slot at, const Key& key, const SiblingSet& set, qsizetype encodedBytes)
{
    const size_t siblings = set.versionCount();
    const bool isWithin = siblings <= maxSiblingsWritten && encodedBytes <= maxSiblingBytesWritten;
    if (siblings <= 1 || isWithin)
        return {};
    const Result<Held> held = latestWithHints(at, key);
    if (!held)
        return tl::make_unexpected(held.error());
    const qsizetype bytes = valueBytes(held->set);
    if (siblings <= std::max(maxSiblingsWritten, held->set.versionCount()) &&
        valueBytes(set) <= std::max(maxSiblingBytesWritten, bytes))
        return {}; // within the limits, or not larger than before
    return failure(
        ErrorCode::Conflict,
        QStringLiteral("This key has %1 siblings of %2 bytes together, and this write would exceed the limit "
                       "for a key (%3 siblings, %4 bytes). Nothing was written. Read the key, merge its "
                       "siblings, and write the result with the context of that read, which replaces them. "
                       "To discard them instead, write with overwrite=true.")
            .arg(held->set.versionCount())
            .arg(bytes)
            .arg(maxSiblingsWritten)
            .arg(maxSiblingBytesWritten));
}

namespace {

// Returns a callback that passes on the minted set once it is durable.
Store::WriteDone afterCommit(Replica::Minted minted, std::function<void(Result<Replica::Minted>)> done)
{
    return [minted = std::move(minted), done = std::move(done)](const Result<void>& stored) {
        if (stored)
            done(minted);
        else
            done(tl::make_unexpected(stored.error()));
    };
}

QString spentWhileWriting()
{
    return QStringLiteral("This node's store was restored to an older state, so the node changes its actor. "
                          "The node had already "
                          "stored this write, as a hint for another node.");
}

} // namespace

void Replica::mint(const Key& key, Edit edit, std::function<void(Result<Minted>)> done)
{
    if (m_whyNoActor)
        return done(tl::make_unexpected(*m_whyNoActor));
    if (m_isSpent) {
        m_waiting.push_back(
            [this, key, edit = std::move(edit), done = std::move(done)] { mint(key, edit, done); });
        return;
    }
    const Slot at = slot(key);
    Result<Held> held = latestWithHints(at, key);
    if (!held)
        return done(tl::make_unexpected(held.error()));
    if (const Result<void> known = checkContext(*held, edit.context); !known)
        return done(tl::make_unexpected(known.error()));
    const bool hasCaughtUp = edit.priorRead && held->set.merge(*edit.priorRead);
    const std::vector<Sibling> versionsBefore = m_history ? held->set.allSiblings() : std::vector<Sibling>();
    const size_t siblingsBefore = held->set.siblingCount();
    QByteArray before = hasCaughtUp || m_hints.holds(key) ? held->set.encoded() : std::move(held->stored);
    const std::optional<Sibling> updated = edit.isUpdate ? crdt::soleStateOf(held->set) : std::nullopt;
    Result<Minted> minted = mintOnto(key, *held, edit);
    if (!minted)
        return done(std::move(minted));
    if (const Result<void> fits = checkBounds(at, key, held->set, minted->encoded.size()); !fits)
        return done(tl::make_unexpected(fits.error()));
    const bool deltaPays =
        updated && edit.content && updated->value.size() - edit.content->size() >= m_leastDeltaSaving;
    watch(key, siblingsBefore, held->set.siblingCount());
    WriteBatch batch;
    m_healed.clear();
    put(batch, at, key, *held);
    if (m_history)
        m_history->keep(batch, key, versionsBefore, held->set);
    minted->set = asComplete(std::move(held->set));
    if (isMutant(Mutant::AckBeforeCommit)) {
        m_store.write(std::move(batch), nullptr);
        return done(std::move(minted));
    }
    const auto mint = m_underWay.insert(
        m_underWay.end(), {.key = key,
                           .edit = std::move(edit),
                           .before = std::move(before),
                           .minted = std::move(*minted),
                           .done = std::move(done),
                           .updated = deltaPays ? std::optional(updated->checksum) : std::nullopt});
    m_store.write(std::move(batch),
                  noting(std::exchange(m_healed, {}),
                         [this, mint](const Result<void>& stored) { mintStored(mint, stored); }));
}

void Replica::mintAsHint(NodeId owner, const Key& key, Edit edit, HintOrigin origin,
                         std::function<void(Result<Minted>)> done)
{
    if (m_whyNoActor)
        return done(tl::make_unexpected(*m_whyNoActor));
    if (m_isSpent) {
        m_waiting.push_back([this, owner, key, edit = std::move(edit), origin, done = std::move(done)] {
            mintAsHint(owner, key, edit, origin, done);
        });
        return;
    }
    const Slot at = slot(key);
    Result<Held> held = latestWithHints(at, key);
    if (!held)
        return done(tl::make_unexpected(held.error()));
    if (const Result<void> known = checkContext(*held, edit.context); !known)
        return done(tl::make_unexpected(known.error()));
    if (edit.priorRead)
        held->set.merge(*edit.priorRead);
    Result<Minted> minted = mintOnto(key, *held, std::move(edit));
    if (!minted)
        return done(std::move(minted));
    if (const Result<void> fits = checkBounds(at, key, held->set, minted->encoded.size()); !fits)
        return done(tl::make_unexpected(fits.error()));
    minted->set = asComplete(std::move(held->set));
    const QByteArray encoded = minted->encoded;
    const auto stored = [this, minted = std::move(*minted),
                         done = std::move(done)](const Result<void>& kept) {
        if (!kept)
            done(tl::make_unexpected(kept.error()));
        else if (m_isSpent && isOwn(minted.dot.actor))
            done(failure(ErrorCode::Internal, spentWhileWriting())); // the write may exist
        else
            done(minted);
    };
    m_hints.keep(owner, at, key, encoded, origin, stored);
}

void Replica::confirm(std::optional<NodeId> owner, const Key& key, Minted earlier, HintOrigin origin,
                      std::function<void(Result<Minted>)> done)
{
    const Slot at = slot(key);
    Result<Held> held = latestWithHints(at, key);
    if (!held)
        return done(tl::make_unexpected(held.error()));
    if (held->set.hasDamagedVersion())
        return done(
            failure(ErrorCode::Damaged,
                    QStringLiteral("This node's copy of the key is damaged and is being repaired. The write "
                                   "may exist; try again.")));
    if (!held->set.context().covers(earlier.dot))
        return done(failure(ErrorCode::Conflict,
                            QStringLiteral("An earlier attempt made this write, which has been replaced and "
                                           "reaped since. Nothing was written again. Read the key.")));
    held->set.markComplete(); // other nodes receive it like any other set
    if (earlier.set.isEmpty())
        earlier.set = held->set;
    earlier.encoded = held->set.encoded();
    earlier.delta.clear();
    const QByteArray encoded = earlier.encoded;
    Store::WriteDone stored = afterCommit(std::move(earlier), std::move(done));
    if (owner)
        m_hints.keep(*owner, at, key, encoded, origin, std::move(stored));
    else
        merge(key, encoded, std::move(stored));
}

namespace {

// Returns the approximate size of the encoded set without encoding it.
qsizetype sizeOf(const SiblingSet& set)
{
    qsizetype bytes = 0;
    for (const Sibling& sibling : set.allSiblings())
        bytes += sibling.value.size();
    return bytes;
}

} // namespace

Result<Replica::DecodedSet> Replica::decodeReceived(const Key& key, const QByteArray& encoded)
{
    Result<SiblingSet> set = SiblingSet::decode(key, encoded);
    if (set)
        return DecodedSet{encoded, std::move(*set)};
    m_integrity.foundDamagedMessage(key, QStringLiteral("to be merged"));
    return tl::make_unexpected(set.error());
}

Result<qsizetype> Replica::addMerge(WriteBatch& batch, const Key& key, const Result<DecodedSet>& received)
{
    if (!received)
        return tl::make_unexpected(received.error());
    const Slot at = slot(key);
    Result<Held> held = latest(at, key);
    if (!held)
        return tl::make_unexpected(held.error());
    return addMerge(batch, at, key, *received, *held);
}

Result<qsizetype> Replica::addMerge(WriteBatch& batch, Slot at, const Key& key, const DecodedSet& incoming,
                                    Held& held)
{
    const std::vector<Sibling> versionsBefore = m_history ? held.set.allSiblings() : std::vector<Sibling>();
    const size_t before = held.set.siblingCount();
    bool changed = held.hasOtherBytes;
    const ActorId actor = m_actor;
    if (!isMutant(Mutant::KeepRolledBackActor) && (m_isSpent || hasForgotten(key, held.set, incoming.set))) {
        actorIsSpent();
        // This store may have minted some dots twice. Its own versions of them must not win over those that
        // other nodes hold.
        const bool isOlder = held.set.contradicts(incoming.set, actor) ||
                             held.set.counterOf(actor) < incoming.set.counterOf(actor);
        if (isOlder)
            crdt::takeBack(held.set, actor, incoming.set);
        changed |= isOlder;
    }
    if (isMutant(Mutant::MergeSkipsStates) && held.set.hasStates() &&
        !incoming.set.context().descends(held.set.context()))
        return incoming.bytes.size();
    std::vector<Dot> contradictions;
    const bool isNews = held.set.merge(incoming.set, &contradictions) || changed;
    m_integrity.foundContradictions(key, contradictions);
    if (isMutant(Mutant::MergeForgetsOwn))
        held.set = incoming.set;
    else if (!isNews)
        return incoming.bytes.size() + sizeOf(held.set);
    const auto healed = static_cast<ptrdiff_t>(m_healed.size());
    const auto sideChanges = std::ssize(batch.side);
    const bool isIncoming = held.set == incoming.set && SiblingSet::hasChecksums(incoming.bytes);
    if (isIncoming)
        held.encoded = incoming.bytes;
    put(batch, at, key, held);
    if (isIncoming)
        batch.objects.back().hash = incoming.hash;
    const qsizetype bytes = batch.objects.back().bytes->size();
    if (bytes > m_maxSetBytes && isNews) {
        batch.objects.pop_back();
        batch.side.erase(batch.side.begin() + sideChanges, batch.side.end());
        m_healed.erase(m_healed.begin() + healed, m_healed.end());
        return failure(
            ErrorCode::TooLarge,
            QStringLiteral("the siblings of the key have %1 bytes together, more than the limit (%2)")
                .arg(bytes)
                .arg(m_maxSetBytes));
    }
    watch(key, before, held.set.siblingCount());
    return bytes + (m_history ? m_history->keep(batch, key, versionsBefore, held.set) : 0);
}

void Replica::watch(const Key& key, size_t before, size_t after)
{
    m_siblings.most = std::max<quint64>(m_siblings.most, after);
    if (before > siblingsWarnedOf || after <= siblingsWarnedOf)
        return;
    ++m_siblings.keysAbove;
    if (m_onManySiblings)
        m_onManySiblings(key, after);
}

QByteArray Replica::arriving(const Key& key, const QByteArray& durable)
{
    if (std::ranges::find(m_underWay, key, &UnderWay::key) != m_underWay.end())
        return durable;
    return m_store.latestObject(slot(key), key).value_or(std::nullopt).value_or(durable);
}

Result<Replica::DecodedSet> Replica::rebuild(const Key& key, const QByteArray& delta, const Held& held)
{
    if (std::optional<crdt::Rebuilt> whole = crdt::applyDelta(key, delta, held.set))
        return DecodedSet{std::move(whole->bytes), std::move(whole->set), whole->hash};
    return tl::make_unexpected(crdt::needsWholeSet());
}

Result<Replica::DecodedSet> Replica::receive(const Key& key, const QByteArray& setOrDelta)
{
    if (!crdt::isDelta(setOrDelta))
        return decodeReceived(key, setOrDelta);
    return rebuild(key, setOrDelta, latest(slot(key), key).value_or(Held()));
}

void Replica::merge(const Key& key, const QByteArray& encoded, std::function<void(Result<void>)> done)
{
    mergeIn({}, key, decodeReceived(key, encoded), std::move(done));
}

void Replica::merge(const Key& key, const DecodedSet& received, std::function<void(Result<void>)> done)
{
    mergeIn({}, key, received, std::move(done));
}

void Replica::mergeHeld(const Key& key, const QByteArray& encoded, std::function<void(Result<void>)> done)
{
    WriteBatch batch;
    batch.isRestoring = true;
    mergeIn(std::move(batch), key, decodeReceived(key, encoded), std::move(done));
}

void Replica::mergeIn(WriteBatch batch, const Key& key, const Result<DecodedSet>& received,
                      Store::WriteDone done)
{
    m_healed.clear();
    const Result<qsizetype> added = addMerge(batch, key, received);
    if (!added)
        return done(tl::make_unexpected(added.error()));
    if (isMutant(Mutant::AckMergeBeforeCommit)) {
        m_store.write(std::move(batch), nullptr);
        return done({});
    }
    // If nothing has changed, the batch is empty. Its callback still runs after all earlier commits, because
    // the key's current set may not be durable yet.
    m_store.write(std::move(batch), noting(std::exchange(m_healed, {}), std::move(done)));
}

void Replica::mergeAll(const std::vector<Received>& received, std::function<void(Result<Merged>)> done,
                       qsizetype mostBytes)
{
    WriteBatch batch;
    batch.skipsIndex = isMutant(Mutant::SkipIndexOfTransfers);
    m_healed.clear();
    Merged merged;
    qsizetype bytes = 0;
    QSet<Key> seen;
    for (const Received& one : received) {
        if (merged.complete > 0 && bytes >= mostBytes)
            break;
        // A second set for the key would be merged with the stored one, without the first.
        if (seen.contains(one.key))
            return done(failure(ErrorCode::Malformed, QStringLiteral("A key occurs twice in one message.")));
        seen.insert(one.key);
        const Result<qsizetype> added = one.set.isEmpty()
                                            ? Result<qsizetype>(0)
                                            : addMerge(batch, one.key, decodeReceived(one.key, one.set));
        if (added) {
            bytes += *added;
        } else if (added.error().code == ErrorCode::TooLarge || added.error().code == ErrorCode::Damaged) {
            merged.skipped.push_back(merged.complete);
            if (m_onSkipped && added.error().code == ErrorCode::TooLarge)
                m_onSkipped(one.key, added.error());
        } else {
            return done(tl::make_unexpected(added.error()));
        }
        ++merged.complete;
    }
    const auto stored = [merged = std::move(merged), done = std::move(done)](const Result<void>& written) {
        if (written)
            done(merged);
        else
            done(tl::make_unexpected(written.error()));
    };
    m_store.write(std::move(batch), noting(std::exchange(m_healed, {}), stored));
}

} // namespace ringmaster
