// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/dot_check.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

bool hasLostDotsOf(ActorId minter, const SiblingSet& known, const SiblingSet& fresh)
{
    const quint64 minted = fresh.counterOf(minter);
    return minted > 0 && (known.counterOf(minter) > minted || known.contradicts(fresh, minter));
}

// Every known dot of this actor was minted on this store and was durable before anybody saw it. So it must be
// in the key's set, in a hint for the key, or below the counter floor of reaped keys; otherwise the store has
// lost it.
bool DotCheck::hasForgotten(const Key& key, const SiblingSet& held, const SiblingSet& seen)
{
    const quint64 counter = seen.counterOf(m_actor.id());
    if (counter == 0 || isMutant(Mutant::ReuseActor))
        return false;
    if (counter <= held.counterOf(m_actor.id()))
        return held.contradicts(seen, m_actor.id());
    if (counter <= m_actor.counterFloor())
        return false;
    const Result<SiblingSet> kept =
        m_records.hints.holds(key) ? m_records.hints.latestFor(key) : Result<SiblingSet>();
    return kept && kept->counterOf(m_actor.id()) < counter;
}

void DotCheck::noteSeen(const Key& key, const SiblingSet& seen)
{
    if (m_actor.isSpent() || seen.counterOf(m_actor.id()) == 0)
        return; // the usual case
    const Result<HeldSet> held = m_records.latest(m_records.slot(key), key);
    if (held && hasForgotten(key, held->set, seen))
        m_actor.markSpent();
}

bool DotCheck::holdsLostDotsOf(ActorId minter, const Key& key, const SiblingSet& fresh)
{
    if (fresh.counterOf(minter) == 0)
        return false;
    const Result<HeldSet> held = m_records.latest(m_records.slot(key), key);
    if (held && hasLostDotsOf(minter, held->set, fresh))
        return true;
    const Result<SiblingSet> kept =
        m_records.hints.holds(key) ? m_records.hints.latestFor(key) : Result<SiblingSet>();
    return kept && hasLostDotsOf(minter, *kept, fresh);
}

bool DotCheck::lacksOwnDotsOf(const Key& key, const SiblingSet& set)
{
    return std::ranges::any_of(set.context().entries(), [&](const VersionVector::Entry& entry) {
        if (!m_actor.isOwn(entry.actor))
            return false;
        const Result<HeldSet> held = m_records.latest(m_records.slot(key), key);
        return !held || held->set.counterOf(entry.actor) < entry.counter;
    });
}

quint64 DotCheck::counterHeld(const Key& key)
{
    const Result<HeldSet> held = m_records.latest(m_records.slot(key), key);
    return held ? held->set.context().counterOf(m_actor.id()) : 0;
}

} // namespace ringmaster
