// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/sibling_set.h"

#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/crdt/unknown_expiry.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/heir.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace ringmaster {

namespace {

// The counters above the returned one have values, those up to it have none.
template <class Entry>
quint64 withoutValueUpTo(const Entry& entry)
{
    return entry.counter - entry.values.size();
}

template <class Version>
bool isHiddenAt(WallTime now, const Version& version)
{
    if (version.tombstone)
        return hasExpiredMark(version.metadata);
    const std::optional<WallTime> expiry = expiryOf(version.written, version.metadata, version.renewal);
    return expiry && *expiry <= now;
}

} // namespace

bool SiblingSet::Stored::precedes(const Stored& other) const
{
    return std::tie(written, tombstone, value, metadata) <
           std::tie(other.written, other.tombstone, other.value, other.metadata);
}

bool SiblingSet::hasStates() const
{
    return m_entries.size() > 1 && find(crdt::markActor) != nullptr;
}

bool SiblingSet::hasDecision() const
{
    return std::ranges::any_of(m_entries, isMajorityActor, &Entry::actor);
}

size_t SiblingSet::versionCount() const
{
    size_t count = 0;
    for (const Entry& entry : m_entries)
        count += entry.values.size();
    return count;
}

size_t SiblingSet::siblingCount() const
{
    if (const Stored* last = decisiveOverwrite())
        return isHidden(*last) ? 0 : 1;
    size_t count = 0;
    for (const Entry& entry : m_entries) {
        for (const Stored& stored : entry.values)
            count += isHidden(stored) ? 0 : 1;
    }
    if (count > 1 && hasStates())
        return crdt::soleTypeOf(*this) ? 1 : siblings().size();
    return count;
}

bool SiblingSet::hasValue() const
{
    if (const Stored* last = decisiveOverwrite())
        return !last->tombstone && !isHidden(*last);
    return std::any_of(m_entries.begin(), m_entries.end(), [this](const Entry& entry) {
        return std::any_of(entry.values.begin(), entry.values.end(),
                           [this](const Stored& stored) { return !stored.tombstone && !isHidden(stored); });
    });
}

bool SiblingSet::hidesValue() const
{
    return m_shownAt && std::any_of(m_entries.begin(), m_entries.end(), [this](const Entry& entry) {
               return std::any_of(entry.values.begin(), entry.values.end(), [this](const Stored& stored) {
                   return !stored.tombstone && isHidden(stored);
               });
           });
}

bool SiblingSet::hasExpiry() const
{
    return std::any_of(m_entries.begin(), m_entries.end(), [](const Entry& entry) {
        return std::any_of(entry.values.begin(), entry.values.end(), [](const Stored& stored) {
            return isAboutExpiry(stored.metadata) || stored.renewal.stamp != 0;
        });
    });
}

void SiblingSet::hideExpired(WallTime now)
{
    if (hasExpiry() || counterOf(strictActor) > 0)
        m_shownAt = now;
}

bool SiblingSet::isHidden(const Stored& stored) const
{
    if (!m_shownAt)
        return false;
    if (!crdt::hasUnknownExpiry(stored.metadata))
        return isHiddenAt(*m_shownAt, stored);
    Stored effective = stored;
    effective.metadata = crdt::inheritedMetadata(stored.written, stored.metadata, allSiblings());
    return isHiddenAt(*m_shownAt, effective);
}

const SiblingSet::Stored* SiblingSet::decisiveOverwrite() const
{
    if ((!m_showsOnlyLast && !m_shownAt) || versionCount() < 2)
        return nullptr;
    const Stored* last = nullptr;
    Stamp greatest = 1;
    for (const Entry& entry : m_entries) {
        for (const Stored& stored : entry.values) {
            const Stamp stamp = stampIn(stored.metadata);
            if (stamp == 0 && !isHidden(stored))
                return nullptr; // its writer has asked for a merge
            if (stamp >= greatest) {
                greatest = stamp;
                last = &stored;
            }
        }
    }
    return last != nullptr && (m_showsOnlyLast || isHidden(*last)) ? last : nullptr;
}

std::vector<Sibling> SiblingSet::siblings() const
{
    std::vector<Sibling> shown = effectiveSiblings();
    if (const Stored* last = decisiveOverwrite())
        std::erase_if(shown, [last](const Sibling& sibling) { return sibling.checksum != last->checksum; });
    if (m_shownAt)
        std::erase_if(shown, [this](const Sibling& sibling) { return isHiddenAt(*m_shownAt, sibling); });
    if (hasStates())
        return crdt::joinedSiblings(*this, std::move(shown));
    return shown;
}

std::vector<Sibling> SiblingSet::allSiblings() const
{
    std::vector<Sibling> all;
    all.reserve(versionCount());
    for (const Entry& entry : m_entries) {
        Dot dot{entry.actor, entry.counter};
        for (const Stored& stored : entry.values) {
            all.push_back(Sibling{dot, stored.written, stored.tombstone, stored.value, stored.metadata,
                                  stored.checksum, stored.renewal});
            --dot.counter;
        }
    }
    return all;
}

std::vector<Sibling> SiblingSet::effectiveSiblings() const
{
    return hasStates() ? crdt::withInheritedExpiries(allSiblings()) : allSiblings();
}

const SiblingSet::Entry* SiblingSet::find(ActorId actor) const
{
    const auto at = std::lower_bound(m_entries.begin(), m_entries.end(), actor,
                                     [](const Entry& entry, ActorId a) { return entry.actor < a; });
    return at != m_entries.end() && at->actor == actor ? &*at : nullptr;
}

quint64 SiblingSet::counterOf(ActorId actor) const
{
    const Entry* entry = find(actor);
    return entry ? entry->counter : 0;
}

Stamp SiblingSet::lastOverwrite() const
{
    Stamp last = 0;
    for (const Entry& entry : m_entries) {
        for (const Stored& stored : entry.values)
            last = std::max(last, stampIn(stored.metadata));
    }
    return last;
}

Stamp SiblingSet::lastRenewal() const
{
    Stamp last = 0;
    for (const Entry& entry : m_entries) {
        for (const Stored& stored : entry.values)
            last = std::max(last, stored.renewal.stamp);
    }
    return last;
}

void SiblingSet::renew(Dot dot, const Renewal& renewal)
{
    const Entry* entry = find(dot.actor);
    if (entry == nullptr || dot.counter > entry->counter || dot.counter <= withoutValueUpTo(*entry))
        return;
    Stored& stored = entryOf(dot.actor).values[entry->counter - dot.counter];
    if (!stored.tombstone)
        stored.renewal = std::max(stored.renewal, renewal);
}

namespace {

// Context tokens contain whole seconds.
bool isSameTime(WallTime a, WallTime b)
{
    const auto isWhole = [](WallTime time) { return time.msSinceEpoch % 1000 == 0; };
    return a == b || ((isWhole(a) || isWhole(b)) && a.msSinceEpoch / 1000 == b.msSinceEpoch / 1000);
}

} // namespace

bool SiblingSet::contradicts(const SiblingSet& other, ActorId actor) const
{
    const Entry* mine = find(actor);
    const Entry* theirs = other.find(actor);
    if (!mine || !theirs || mine->counter != theirs->counter)
        return false;
    // A context made by a client may lack the time.
    const bool timesDiffer = !isSameTime(mine->minted, theirs->minted) && mine->minted != WallTime{} &&
                             theirs->minted != WallTime{};
    if (timesDiffer || mine->values.empty() || theirs->values.empty())
        return timesDiffer;
    const Stored& a = mine->values.front();
    const Stored& b = theirs->values.front();
    return !a.damaged && !b.damaged &&
           std::tie(a.written, a.tombstone, a.value) != std::tie(b.written, b.tombstone, b.value);
}

void SiblingSet::adoptEntry(ActorId actor, const SiblingSet& other)
{
    const Entry* theirs = other.find(actor);
    if (theirs) {
        entryOf(actor) = *theirs;
        return;
    }
    std::erase_if(m_entries, [actor](const Entry& entry) { return entry.actor == actor; });
}

VersionVector SiblingSet::context() const
{
    VersionVector seen;
    for (const Entry& entry : m_entries)
        seen.raise(entry.actor, entry.counter, entry.minted);
    return seen;
}

VersionVector SiblingSet::clockOf(const Sibling& sibling) const
{
    VersionVector clock;
    for (const Entry& entry : m_entries) {
        if (entry.actor == crdt::markActor || entry.actor == ballotActor)
            continue;
        // Only the time of the newest dot of an entry is known.
        const WallTime minted = entry.values.empty() ? entry.minted : WallTime{};
        clock.raise(entry.actor, withoutValueUpTo(entry), minted);
    }
    clock.raise(sibling.dot.actor, sibling.dot.counter, sibling.written);
    return clock;
}

SiblingSet::Entry& SiblingSet::entryOf(ActorId actor)
{
    const auto at = std::lower_bound(m_entries.begin(), m_entries.end(), actor,
                                     [](const Entry& entry, ActorId a) { return entry.actor < a; });
    if (at != m_entries.end() && at->actor == actor)
        return *at;
    return *m_entries.insert(at, Entry{actor, 0, {}, {}});
}

// Merges an empty set that has seen the whole context.
void SiblingSet::discard(const VersionVector& context)
{
    const auto isKnown = [this](const VersionVector::Entry& entry) {
        return entry.counter > 0 && entry.counter <= counterOf(entry.actor);
    };
    if (std::ranges::all_of(context.entries(), isKnown)) {
        for (const VersionVector::Entry& entry : context.entries())
            join(entryOf(entry.actor), {entry.actor, entry.counter, entry.minted, {}}, nullptr);
        return;
    }
    SiblingSet seen;
    seen.m_entries.reserve(context.entries().size());
    for (const VersionVector::Entry& entry : context.entries()) {
        const quint64 most = std::max(maxContextCounter, counterOf(entry.actor));
        seen.m_entries.push_back(Entry{entry.actor, std::min(entry.counter, most), entry.minted, {}});
    }
    merge(seen);
}

// If the counters are exhausted, a write gives other dots to the older values, which makes them other
// versions.
void SiblingSet::renameOlder(const Key& key, Entry& entry)
{
    quint64 counter = entry.counter;
    for (Stored& stored : entry.values) {
        const Dot dot{entry.actor, --counter};
        if (!stored.damaged)
            stored.checksum = checksumOf(
                key, Sibling{dot, stored.written, stored.tombstone, stored.value, stored.metadata, 0});
    }
}

Dot SiblingSet::write(const Key& key, const VersionVector& context, Content content, ActorId actor,
                      WallTime now, quint64 counterFloor, QByteArray metadata)
{
    discard(context);
    Entry& entry = entryOf(actor);
    const quint64 last = entry.values.empty() ? std::max(entry.counter, counterFloor) : entry.counter;
    entry.counter = std::min(last, maxCounter - 1) + 1;
    if (last >= maxCounter)
        renameOlder(key, entry);
    entry.minted = now;
    Sibling fresh{Dot{actor, entry.counter}, now, !content.has_value(), {}, std::move(metadata), 0};
    if (content)
        fresh.value = std::move(*content);
    fresh.checksum = checksumOf(key, fresh);
    entry.values.insert(entry.values.begin(), Stored{.written = now,
                                                     .tombstone = fresh.tombstone,
                                                     .damaged = false,
                                                     .checksum = fresh.checksum,
                                                     .value = std::move(fresh.value),
                                                     .metadata = std::move(fresh.metadata)});
    return fresh.dot;
}

// Merges two entries of the same actor. Returns true if `mine` has changed.
bool SiblingSet::join(Entry& mine, const Entry& theirs, std::vector<Dot>* contradictions)
{
    const quint64 seenByBoth = std::min(mine.counter, theirs.counter);
    // A counter without a value on one side was superseded there, or is too old to matter.
    const quint64 gone = std::max(withoutValueUpTo(mine), withoutValueUpTo(theirs));
    bool changed = false;
    if (std::tie(theirs.counter, theirs.minted) > std::tie(mine.counter, mine.minted)) {
        mine.minted = theirs.minted;
        changed = true;
    }
    if (theirs.counter > mine.counter) {
        const quint64 news = std::min<quint64>(theirs.values.size(), theirs.counter - mine.counter);
        mine.values.insert(mine.values.begin(), theirs.values.begin(),
                           theirs.values.begin() + static_cast<std::ptrdiff_t>(news));
        mine.counter = theirs.counter;
    }
    const quint64 kept = mine.counter - gone;
    if (mine.values.size() > kept) {
        mine.values.resize(kept);
        changed = true;
    }
    for (quint64 counter = seenByBoth; counter > gone; --counter) {
        Stored& ours = mine.values[mine.counter - counter];
        const Stored& other = theirs.values[theirs.counter - counter];
        const bool isSameVersion = ours.checksum == other.checksum;
        const Renewal renewal = isSameVersion ? std::max(ours.renewal, other.renewal) : other.renewal;
        if (isSameVersion)
            changed |= std::exchange(ours.renewal, renewal) != renewal;
        if (isSameVersion && ours.damaged == other.damaged)
            continue;
        const bool contradict = !ours.damaged && !other.damaged;
        if (contradict && contradictions != nullptr)
            contradictions->push_back(Dot{mine.actor, counter});
        if (contradict ? ours.precedes(other) : ours.damaged && !other.damaged) {
            ours = other;
            ours.renewal = renewal;
            changed = true;
        }
    }
    return changed;
}

bool SiblingSet::hasDamagedVersion() const
{
    return std::any_of(m_entries.begin(), m_entries.end(), [](const Entry& entry) {
        return std::any_of(entry.values.begin(), entry.values.end(),
                           [](const Stored& stored) { return stored.damaged; });
    });
}

std::optional<VersionVector> SiblingSet::contextOfDamaged() const
{
    VersionVector seen;
    for (const Entry& entry : m_entries) {
        // A context that covers a dot also covers all smaller dots of its actor.
        bool isSoundBelow = false;
        for (auto stored = entry.values.rbegin(); stored != entry.values.rend(); ++stored) {
            const auto older = static_cast<quint64>(entry.values.rend() - stored) - 1;
            if (!stored->damaged)
                isSoundBelow = true;
            else if (isSoundBelow)
                return std::nullopt;
            else
                seen.raise(entry.actor, entry.counter - older, stored->written);
        }
    }
    return seen;
}

bool SiblingSet::merge(const SiblingSet& other, std::vector<Dot>* contradictions)
{
    if (this == &other)
        return false;
    bool changed = false;
    std::vector<Sibling> renewed;
    for (const SiblingSet* side : {&std::as_const(*this), &other}) {
        if (side->lastRenewal() != 0 && (hasDecision() || other.hasDecision()))
            std::ranges::move(side->allSiblings(), std::back_inserter(renewed));
    }
    std::vector<Entry> merged;
    merged.reserve(std::max(m_entries.size(), other.m_entries.size()));
    auto mine = m_entries.begin();
    for (const Entry& theirs : other.m_entries) {
        while (mine != m_entries.end() && mine->actor < theirs.actor)
            merged.push_back(std::move(*mine++));
        if (mine == m_entries.end() || mine->actor != theirs.actor) {
            merged.push_back(theirs);
            changed = true;
            continue;
        }
        changed |= join(*mine, theirs, contradictions);
        merged.push_back(std::move(*mine++));
    }
    std::move(mine, m_entries.end(), std::back_inserter(merged));
    m_entries = std::move(merged);
    for (const Sibling& version : renewed.empty() ? renewed : allSiblings()) {
        const Renewal renewal = inheritedRenewal(version, renewed);
        changed |= renewal != version.renewal;
        renew(version.dot, renewal);
    }
    return changed;
}

} // namespace ringmaster
