// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/services/own_copies.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/node/node_parts.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/read_view.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr int conflictRecordsAtOnce = 2000;
constexpr qsizetype conflictBytesAtOnce = qsizetype{4} * 1024 * 1024;
constexpr int ownRecordsAtOnce = 200;
constexpr qsizetype ownBytesAtOnce = qsizetype{1024} * 1024;

size_t siblingsShown(const ObjectRecord& record, WallTime now)
{
    SiblingSet set = SiblingSet::decodeForRepair(record.key, record.bytes).value_or(SiblingSet());
    set.hideExpired(now);
    return set.hasValue() ? set.siblingCount() : 0; // concurrent deletes are no conflict
}

// Returns the replica's own durable set, which hides what has expired by this node's clock.
Result<SiblingSet> shownCopy(Replica& replica, const Key& key)
{
    const Result<QByteArray> bytes = replica.read(key);
    if (!bytes)
        return std::unexpected(bytes.error());
    Result<SiblingSet> set = bytes->isEmpty() ? SiblingSet() : SiblingSet::decode(key, *bytes);
    if (set)
        set->hideExpired(replica.wallNow());
    return set;
}

// Keys with more than one sibling that has not expired at `now`. limit: 1 and up.
PageOfConflicts findConflicts(const ObjectPage& page, int limit, WallTime now)
{
    PageOfConflicts found;
    found.next = page.next;
    for (const ObjectRecord& record : page.records) {
        // Two dots are enough to detect a conflict; only then is the whole set read.
        if (SiblingSet::dotsIn(record.bytes, 2).size() < 2 || isReservedKey(record.key.bytes()) ||
            SiblingSet::verify(record.key, record.bytes) > Soundness::Incomplete)
            continue;
        const quint64 siblings = siblingsShown(record, now);
        if (siblings < 2)
            continue;
        found.conflicts.push_back({record.key, siblings});
        if (found.conflicts.size() == static_cast<size_t>(limit)) {
            if (&record != &page.records.back())
                found.next = ObjectCursor{record.slot, record.key};
            break;
        }
    }
    return found;
}

// Objects with a value whose primaries include this node.
OwnObjectsPage listOwnObjects(Replica& replica, const PeerDirectory& peers, const ObjectPage& page)
{
    OwnObjectsPage found;
    found.next = page.next;
    for (const ObjectRecord& record : page.records) {
        if (!record.live || isReservedKey(record.key.bytes()) ||
            !peers.ring().isPrimary(peers.self(), record.slot))
            continue;
        Result<SiblingSet> set = shownCopy(replica, record.key);
        if (!set || set->hasValue())
            found.objects.push_back({record.key, std::move(set)});
    }
    return found;
}

} // namespace

Result<SiblingSet> OwnCopies::ownCopy(const Key& key) const
{
    if (const std::optional<Error> refusal = m_parts.readiness.refusalOfClients())
        return std::unexpected(*refusal);
    if (isReservedKey(key.bytes()) ||
        !m_parts.peers.ring().isPrimary(m_parts.peers.self(), m_parts.replica.slot(key)))
        return SiblingSet();
    return shownCopy(m_parts.replica, key);
}

void OwnCopies::loadOwnCopy(const Key& key, std::function<void()> then) const
{
    m_parts.preloader.load([this, key](StoreReader& reader) { m_parts.replica.rehearseRead(reader, key); },
                           std::move(then));
}

void OwnCopies::loadHistory(const Key& key, std::function<void()> then) const
{
    const auto rehearse = [this, key](StoreReader& reader) {
        m_parts.replica.rehearseRead(reader, key);
        VersionHistory::rehearseKey(reader, key);
    };
    m_parts.preloader.load(rehearse, std::move(then));
}

void OwnCopies::ownObjects(const ObjectCursor& from, std::function<void(Result<OwnObjectsPage>)> done) const
{
    const PrefixScan step{
        .from = from, .last = lastSlot, .maxRecords = ownRecordsAtOnce, .maxBytes = ownBytesAtOnce};
    m_parts.preloader.scan(step, [this, done = std::move(done)](const Result<ObjectPage>& page) {
        if (const std::optional<Error> refusal = m_parts.readiness.refusalOfClients())
            return done(std::unexpected(*refusal));
        done(page.transform(
            [this](const ObjectPage& read) { return listOwnObjects(m_parts.replica, m_parts.peers, read); }));
    });
}

void OwnCopies::conflicts(const ObjectCursor& from, int limit,
                          std::function<void(Result<PageOfConflicts>)> done) const
{
    const PrefixScan step{
        .from = from, .last = lastSlot, .maxRecords = conflictRecordsAtOnce, .maxBytes = conflictBytesAtOnce};
    m_parts.preloader.scan(step, [this, limit, done = std::move(done)](const Result<ObjectPage>& page) {
        const WallTime now = m_parts.ports.clock.wallNow();
        done(page.transform([&](const ObjectPage& read) { return findConflicts(read, limit, now); }));
    });
}

Result<KeyHistory> OwnCopies::history(const Key& key) const
{
    if (isReservedKey(key.bytes()))
        return KeyHistory();
    const Result<SiblingSet> present = ownCopy(key);
    if (!present)
        return std::unexpected(present.error());
    Result<std::vector<PastVersion>> past = m_parts.history.of(key);
    if (!past)
        return std::unexpected(past.error());
    for (PastVersion& each : *past)
        each.version = crdt::shownAlone(std::move(each.version));
    const std::vector<Sibling> stored = present->allSiblings();
    std::vector<Sibling> shown = readView(*present).siblings;
    for (Sibling& sibling : shown)
        sibling = crdt::withWholePast(std::move(sibling), stored);
    return KeyHistory{std::move(shown), std::move(*past), m_parts.history.hasRoom()};
}

std::vector<quint64> OwnCopies::density(int parts) const
{
    std::vector<quint64> keys(static_cast<size_t>(parts));
    const std::vector<Slot> reserved = m_parts.slotsOfReservedKeys();
    m_parts.ports.store.forEachSlot([&](Slot slot, const SlotSummary& summary) {
        keys[static_cast<size_t>(slot.value) * keys.size() / slotCount] +=
            summary.live - static_cast<quint64>(std::ranges::count(reserved, slot));
    });
    return keys;
}

} // namespace ringmaster
