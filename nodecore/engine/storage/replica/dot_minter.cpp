// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/dot_minter.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "nodecore/engine/version/delta.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/seen.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>

namespace ringmaster {

namespace {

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

qsizetype valueBytes(const SiblingSet& set)
{
    qsizetype bytes = 0;
    for (const Sibling& sibling : set.allSiblings())
        bytes += sibling.value.size() +
                 metadataField(sibling.metadata, metadata_tag::crdtRemains).value_or(QByteArrayView()).size();
    return bytes;
}

QByteArray updateIn(const Edit& edit)
{
    return edit.isUpdate ? edit.content.value_or(QByteArray()) : QByteArray();
}

// A replica only copies the value of a renewal, which costs a fraction of applying an update. It never
// changes the layout of a state.
bool doesDeltaPay(const Edit& edit, const Sibling& updated, qsizetype leastSaving, crdt::Layout layout)
{
    constexpr qsizetype renewalsPerUpdate = 8;
    if (!edit.isUpdate)
        return updated.value.size() * renewalsPerUpdate >= leastSaving;
    return crdt::labelIn(updated.metadata) && crdt::layoutOf(updated.value) == layout &&
           updated.value.size() - updateIn(edit).size() >= leastSaving;
}

// Returns a callback that passes on the minted set once it is durable.
Store::WriteDone afterCommit(MintedWrite minted, DotMinter::Done done)
{
    return [minted = std::move(minted), done = std::move(done)](const Result<void>& stored) {
        if (stored)
            done(minted);
        else
            done(std::unexpected(stored.error()));
    };
}

QString spentWhileWriting()
{
    return QStringLiteral("This node's store was restored to an older state, so the node changes its actor. "
                          "The node had already "
                          "stored this write, as a hint for another node.");
}

} // namespace

bool DotMinter::canMint(const Key& key)
{
    const Slot at = m_records.slot(key);
    const Result<std::optional<QByteArray>> bytes = m_records.store.latestObject(at, key);
    if (!bytes || m_records.hints.hasDamaged())
        return false;
    if (!*bytes)
        return true;
    const Soundness soundness = m_records.verify(key, **bytes);
    if (soundness <= Soundness::Incomplete)
        return true;
    m_records.foundUnsound(at, key, soundness);
    const IntegrityLog::Damaged* damaged = m_records.integrity.find(key);
    const bool startsAfresh = soundness == Soundness::Damaged && damaged && damaged->actor != m_actor.id();
    return startsAfresh || (damaged && damaged->isBeyondRepair);
}

// Every dot of this actor that anybody has seen is durable in this store, or was reaped below the counter
// floor. A dot that is unknown was either never minted, or lost when the store was restored; then this actor
// must not mint again.
Result<void> DotMinter::checkContext(const HeldSet& held, const VersionVector& context)
{
    const quint64 seen = context.counterOf(m_actor.id());
    if (seen <= m_actor.counterFloor() || seen <= held.set.context().counterOf(m_actor.id()) ||
        isMutant(Mutant::ReuseActor))
        return {};
    m_actor.markSpent();
    return failure(
        ErrorCode::Malformed,
        QStringLiteral("The context names a version by this node that this node does not know. Nothing was "
                       "written. Read the key again and write with the context of that read."));
}

Result<Dot> DotMinter::addVersion(const Key& key, SiblingSet& set, Edit edit, WallTime& written)
{
    const bool hasStates = crdt::concerns(edit, set);
    if (edit.replacesAll)
        edit.context.merge(set.context());
    coverTombstones(edit, set);
    if (const Result<void> stamped = stamp(edit, set, m_records.stamps); !stamped)
        return std::unexpected(stamped.error());
    if (m_records.history)
        edit.metadata = withSeen(edit.metadata, seenBy(edit));
    if (isMutant(edit.content ? Mutant::SkipContextOnWrite : Mutant::SkipContextOnDelete))
        edit.context = {};
    // The new version replaces damaged versions that no node has a sound copy of.
    if (const IntegrityLog::Damaged* record = m_records.integrity.find(key); record && record->isBeyondRepair)
        edit.context.merge(set.contextOfDamaged().value_or(VersionVector()));
    const auto minterFor = [&, takesSpare =
                                   edit.wantsOwnContext || edit.isUpdate](const VersionVector& context) {
        return takesSpare ? m_actor.takeSpare(set, context, written) : m_actor.asMinter();
    };
    if (hasStates) {
        return crdt::write(std::move(edit), set, key, minterFor, written, m_layout())
            .transform([&](crdt::Written state) {
                written = state.at;
                return state.dot;
            });
    }
    const auto [actor, floor] = minterFor(edit.context);
    return apply(std::move(edit), set, key, actor, written, floor);
}

Result<MintedWrite> DotMinter::mintOnto(const Key& key, HeldSet& held, Edit edit)
{
    const auto damaged = [] {
        return failure(
            ErrorCode::Damaged,
            QStringLiteral("This node's copy of the key is damaged and is being repaired. Nothing was "
                           "written; try again."));
    };
    const bool isMet =
        isStillMet(edit.precondition, held.set, edit.context) && !isRenewedSince(edit.seenRenewal, held.set);
    if (!isMet && !isMutant(Mutant::CheckConditionsOnce))
        return failure(ErrorCode::PreconditionFailed,
                       QStringLiteral("The key has changed in the meantime. Nothing was written."));
    // Giving a version another dot computes a new checksum, which would make damage look sound.
    const IntegrityLog::Damaged* record = m_records.integrity.find(key);
    const bool isBeyondRepair = record && record->isBeyondRepair;
    const bool replacesUnread = edit.replacesAll && !isBeyondRepair && !coversDamage(edit.context, held.set);
    const bool losesState = !isBeyondRepair && held.set.hasDamagedVersion() && crdt::concerns(edit, held.set);
    const bool copiesVersion = !edit.replaces.empty() || edit.renews;
    if (replacesUnread || losesState || (copiesVersion && held.set.hasDamagedVersion()))
        return damaged();
    const std::vector<Sibling> versions = edit.renews ? held.set.allSiblings() : std::vector<Sibling>();
    const auto old = std::ranges::find(versions, edit.renews, &Sibling::dot);
    // A new version in its place could undo a concurrent delete.
    if (edit.renews && (old == versions.end() || old->tombstone))
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral(
                "The value has not reached the node that renews it. Nothing was written; try again."));
    if (edit.renews)
        edit.content = old->value; // a forwarded renewal comes without it
    MintedWrite minted;
    minted.written = m_records.clock.wallNow();
    followRenewal(edit, held.set, minted.written);
    if (edit.endsAt)
        edit.metadata =
            withTtl(edit.metadata, ttlEndingAt(edit.endsAt, ttlIn(edit.metadata), minted.written));
    if (edit.renews &&
        m_records.stamps.isOvertaken(edit.began, std::max(held.set.lastOverwrite(), held.set.lastRenewal())))
        return std::unexpected(overtakenWrite());
    // This node may have agreed to the expiry of a value that is due here. Only a new version outlives that.
    const bool isRenewed = edit.renews && !m_records.expiries.isDue(key, *old);
    if (isRenewed)
        held.set.renew(old->dot, {.stamp = m_records.stamps.stampFor(edit.began, held.set.lastRenewal()),
                                  .at = minted.written,
                                  .ttl = ttlIn(edit.metadata)});
    const Result<Dot> dot = isRenewed ? old->dot : addVersion(key, held.set, std::move(edit), minted.written);
    if (!dot)
        return std::unexpected(dot.error());
    minted.dot = *dot;
    if (held.set.hasDamagedVersion())
        return damaged();
    if (held.set.isIncomplete())
        minted.encoded = asComplete(held.set).encoded();
    else
        minted.encoded = held.encoded = held.set.encoded();
    return minted;
}

Result<void> DotMinter::checkBounds(Slot at, const Key& key, const SiblingSet& set, qsizetype encodedBytes)
{
    const size_t siblings = set.versionCount();
    const bool isWithin = siblings <= maxSiblingsWritten && encodedBytes <= maxSiblingBytesWritten;
    if (siblings <= 1 || isWithin)
        return {};
    const Result<HeldSet> held = m_records.latestWithHints(at, key);
    if (!held)
        return std::unexpected(held.error());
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

void DotMinter::mint(const Key& key, Edit edit, Done done)
{
    if (m_whyNoActor)
        return done(std::unexpected(*m_whyNoActor));
    if (m_actor.isSpent()) {
        m_waiting.push_back(
            [this, key, edit = std::move(edit), done = std::move(done)] { mint(key, edit, done); });
        return;
    }
    const Slot at = m_records.slot(key);
    Result<HeldSet> held = m_records.latestWithHints(at, key);
    if (!held)
        return done(std::unexpected(held.error()));
    if (const Result<void> known = checkContext(*held, edit.context); !known)
        return done(std::unexpected(known.error()));
    const bool hasCaughtUp = edit.priorRead && held->set.merge(*edit.priorRead);
    const std::vector<Sibling> versionsBefore =
        m_records.history ? held->set.allSiblings() : std::vector<Sibling>();
    const size_t siblingsBefore = held->set.siblingCount();
    QByteArray before =
        hasCaughtUp || m_records.hints.holds(key) ? held->set.encoded() : std::move(held->stored);
    const std::optional<Sibling> updated =
        edit.isUpdate || edit.renews ? soleVersionOf(held->set) : std::nullopt;
    Result<MintedWrite> minted = mintOnto(key, *held, edit);
    if (!minted)
        return done(std::move(minted));
    if (const Result<void> fits = checkBounds(at, key, held->set, minted->encoded.size()); !fits)
        return done(std::unexpected(fits.error()));
    const std::optional<quint64> base =
        updated && doesDeltaPay(edit, *updated, m_leastDeltaSaving, m_layout())
            ? std::optional(updated->checksum)
            : std::nullopt;
    m_records.siblings.note(key, siblingsBefore, held->set.siblingCount());
    RecordBatch batch;
    m_records.put(batch, at, key, *held);
    if (m_records.history)
        m_records.history->keep(batch, key, versionsBefore, held->set);
    minted->set = asComplete(std::move(held->set));
    if (isMutant(Mutant::AckBeforeCommit)) {
        m_records.commit(std::move(batch), nullptr);
        return done(std::move(minted));
    }
    const auto mint = m_underWay.insert(m_underWay.end(), {.key = key,
                                                           .edit = std::move(edit),
                                                           .before = std::move(before),
                                                           .minted = std::move(*minted),
                                                           .done = std::move(done),
                                                           .updated = base});
    m_records.commit(std::move(batch),
                     [this, mint](const Result<void>& stored) { mintStored(mint, stored); });
}

void DotMinter::mintStored(UnderWayList::iterator mint, const Result<void>& stored)
{
    const bool isSpent = m_actor.isSpent() && m_actor.isOwn(mint->minted.dot.actor);
    if (stored && isSpent) {
        // The version is stored but was not given to anybody. If it were shown now, readers would see the
        // write twice: with this dot, and with that of the next actor.
        mint->isStored = true;
        m_heldBack.insert(mint->key);
        return;
    }
    UnderWayList ended;
    ended.splice(ended.end(), m_underWay, mint);
    UnderWay& over = *mint;
    if (!stored)
        return over.done(std::unexpected(stored.error()));
    MintedWrite& minted = over.minted;
    if (over.updated) {
        const quint64 hash = m_records.store.hashOf(m_records.slot(over.key), over.key, minted.encoded);
        minted.delta = deltaOf({*over.updated, updateIn(over.edit), hash}, minted.set, minted.encoded);
    }
    over.done(std::move(minted));
}

void DotMinter::mintAsHint(NodeId owner, const Key& key, Edit edit, HintOrigin origin, Done done)
{
    if (m_whyNoActor)
        return done(std::unexpected(*m_whyNoActor));
    if (m_actor.isSpent()) {
        m_waiting.push_back([this, owner, key, edit = std::move(edit), origin, done = std::move(done)] {
            mintAsHint(owner, key, edit, origin, done);
        });
        return;
    }
    const Slot at = m_records.slot(key);
    Result<HeldSet> held = m_records.latestWithHints(at, key);
    if (!held)
        return done(std::unexpected(held.error()));
    if (const Result<void> known = checkContext(*held, edit.context); !known)
        return done(std::unexpected(known.error()));
    if (edit.priorRead)
        held->set.merge(*edit.priorRead);
    Result<MintedWrite> minted = mintOnto(key, *held, std::move(edit));
    if (!minted)
        return done(std::move(minted));
    if (const Result<void> fits = checkBounds(at, key, held->set, minted->encoded.size()); !fits)
        return done(std::unexpected(fits.error()));
    minted->set = asComplete(std::move(held->set));
    const QByteArray encoded = minted->encoded;
    const auto stored = [this, minted = std::move(*minted),
                         done = std::move(done)](const Result<void>& kept) {
        if (!kept)
            done(std::unexpected(kept.error()));
        else if (m_actor.isSpent() && m_actor.isOwn(minted.dot.actor))
            done(failure(ErrorCode::Internal, spentWhileWriting())); // the write may exist
        else
            done(minted);
    };
    m_records.hints.keep(owner, at, key, encoded, origin, stored);
}

void DotMinter::confirm(std::optional<NodeId> owner, const Key& key, MintedWrite earlier, HintOrigin origin,
                        Done done)
{
    const Slot at = m_records.slot(key);
    Result<HeldSet> held = m_records.latestWithHints(at, key);
    if (!held)
        return done(std::unexpected(held.error()));
    if (held->set.hasDamagedVersion())
        return done(
            failure(ErrorCode::Damaged,
                    QStringLiteral("This node's copy of the key is damaged and is being repaired. The write "
                                   "may exist; try again.")));
    if (isMajorityActor(earlier.dot.actor)) // its majority may have been without this node
        held->set.merge(earlier.set);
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
        m_records.hints.keep(*owner, at, key, encoded, origin, std::move(stored));
    else
        m_merger.merge(key, encoded, std::move(stored));
}

void DotMinter::setActor(ActorId actor)
{
    const bool wasSpent = m_actor.isSpent();
    m_actor.replace(actor);
    m_whyNoActor.reset();
    if (!wasSpent)
        return;
    UnderWayList again;
    for (auto mint = m_underWay.begin(); mint != m_underWay.end();) {
        const auto next = std::next(mint);
        if (mint->isStored)
            again.splice(again.end(), m_underWay, mint);
        mint = next;
    }
    undoMints(again);
    for (UnderWay& one : again)
        mint(one.key, std::move(one.edit), std::move(one.done));
    for (const std::function<void()>& one : std::exchange(m_waiting, {}))
        one();
}

// Undoes mints whose dots nobody has seen, because other nodes may have other writes with the same dots. The
// entries of the dots' actors return to their earlier state, and the caller repeats the mints.
void DotMinter::undoMints(const UnderWayList& mints)
{
    RecordBatch batch;
    QSet<Key> seen;
    for (const UnderWay& first : mints) {
        if (seen.contains(first.key))
            continue;
        seen.insert(first.key);
        const Slot at = m_records.slot(first.key);
        Result<HeldSet> held = m_records.latest(at, first.key);
        if (!held)
            continue;
        bool isUndone = false;
        for (auto mint = mints.rbegin(); mint != mints.rend(); ++mint) {
            const Dot dot = mint->minted.dot;
            // Keep the entry if a set from another node was merged meanwhile.
            if (mint->key != first.key || held->set.counterOf(dot.actor) != dot.counter ||
                held->set.contradicts(mint->minted.set, dot.actor))
                continue;
            crdt::takeBack(held->set, dot.actor,
                           SiblingSet::decodeForRepair(mint->key, mint->before).value_or(SiblingSet()));
            isUndone = true;
        }
        if (!isUndone)
            continue;
        if (held->set.isEmpty()) {
            batch.removeObject(at, first.key);
            m_records.expiries.update(batch, first.key, {});
        } else {
            m_records.put(batch, at, first.key, *held);
        }
    }
    batch.isRestoring = true; // accepted even on a full disk
    const auto restored = [this, seen](const Result<void>& stored) {
        if (stored)
            m_heldBack.subtract(seen);
    };
    m_records.commit(std::move(batch), restored);
}

void DotMinter::refuseMints(const Error& why)
{
    m_whyNoActor = why;
    for (const std::function<void()>& one : std::exchange(m_waiting, {}))
        one(); // it fails with this error
}

bool DotMinter::isMinting(const Key& key) const
{
    return std::ranges::find(m_underWay, key, &UnderWay::key) != m_underWay.end();
}

} // namespace ringmaster
