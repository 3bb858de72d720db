// SPDX-License-Identifier: GPL-3.0-or-later
// Replica: detects that the store has lost dots that its actor has given out, and changes to another actor.
#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/crdt/delta.h"
#include "nodecore/engine/version/crdt/writing.h"

#include <QSet>

#include <algorithm>

namespace ringmaster {

// Every known dot of this actor was minted on this store and was durable before anybody saw it. So it must be
// in the key's set, in a hint for the key, or below the counter floor of reaped keys; otherwise the store has
// lost it.
bool Replica::hasForgotten(const Key& key, const SiblingSet& held, const SiblingSet& seen)
{
    const quint64 counter = seen.counterOf(m_actor);
    if (counter == 0 || isMutant(Mutant::ReuseActor))
        return false;
    if (counter <= held.counterOf(m_actor))
        return held.contradicts(seen, m_actor);
    if (counter <= m_counterFloor)
        return false;
    const Result<SiblingSet> kept = m_hints.holds(key) ? m_hints.latestFor(key) : Result<SiblingSet>();
    return kept && kept->counterOf(m_actor) < counter;
}

bool Replica::hasLostDotsOf(ActorId minter, const SiblingSet& known, const SiblingSet& fresh)
{
    const quint64 minted = fresh.counterOf(minter);
    return minted > 0 && (known.counterOf(minter) > minted || known.contradicts(fresh, minter));
}

bool Replica::holdsLostDotsOf(ActorId minter, const Key& key, const SiblingSet& fresh)
{
    if (fresh.counterOf(minter) == 0)
        return false;
    const Result<Held> held = latest(slot(key), key);
    if (held && hasLostDotsOf(minter, held->set, fresh))
        return true;
    const Result<SiblingSet> kept = m_hints.holds(key) ? m_hints.latestFor(key) : Result<SiblingSet>();
    return kept && hasLostDotsOf(minter, *kept, fresh);
}

bool Replica::lacksOwnDotsOf(const Key& key, const SiblingSet& set)
{
    return std::ranges::any_of(set.context().entries(), [&](const VersionVector::Entry& entry) {
        if (!isOwn(entry.actor))
            return false;
        const Result<Held> held = latest(slot(key), key);
        return !held || held->set.counterOf(entry.actor) < entry.counter;
    });
}

void Replica::noteSeen(const Key& key, const SiblingSet& seen)
{
    if (m_isSpent || seen.counterOf(m_actor) == 0)
        return; // the usual case
    const Result<Held> held = latest(slot(key), key);
    if (held && hasForgotten(key, held->set, seen))
        actorIsSpent();
}

void Replica::actorIsSpent()
{
    if (isMutant(Mutant::KeepRolledBackActor))
        return;
    if (!std::exchange(m_isSpent, true) && m_onSpentActor)
        m_onSpentActor();
}

void Replica::mintStored(UnderWayList::iterator mint, const Result<void>& stored)
{
    const bool isSpent = m_isSpent && isOwn(mint->minted.dot.actor);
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
        return over.done(tl::make_unexpected(stored.error()));
    Minted& minted = over.minted;
    if (over.updated) {
        const quint64 hash = m_store.hashOf(slot(over.key), over.key, minted.encoded);
        minted.delta = crdt::deltaOf({*over.updated, over.edit.content.value_or(QByteArray()), hash},
                                     minted.set, minted.encoded);
    }
    over.done(std::move(minted));
}

void Replica::setActor(ActorId actor)
{
    if (std::exchange(m_actor, actor) != actor && m_process)
        m_spares.emplace(actor, *m_process);
    m_whyNoActor.reset();
    if (!std::exchange(m_isSpent, false))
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
void Replica::undoMints(const UnderWayList& mints)
{
    WriteBatch batch;
    m_healed.clear();
    QSet<Key> seen;
    for (const UnderWay& first : mints) {
        if (seen.contains(first.key))
            continue;
        seen.insert(first.key);
        const Slot at = slot(first.key);
        Result<Held> held = latest(at, first.key);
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
            m_expiries.update(batch, first.key, {});
        } else {
            put(batch, at, first.key, *held);
        }
    }
    batch.isRestoring = true; // accepted even on a full disk
    const auto restored = [this, seen](const Result<void>& stored) {
        if (stored)
            m_heldBack.subtract(seen);
    };
    m_store.write(std::move(batch), noting(std::exchange(m_healed, {}), restored));
}

void Replica::refuseMints(const Error& why)
{
    m_whyNoActor = why;
    for (const std::function<void()>& one : std::exchange(m_waiting, {}))
        one(); // it fails with this error
}

} // namespace ringmaster
