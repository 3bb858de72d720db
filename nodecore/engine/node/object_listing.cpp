// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/object_listing.h"

#include "nodecore/base/reserved_keys.h"

namespace ringmaster {

namespace {

constexpr int conflictRecordsAtOnce = 2000;
constexpr qsizetype conflictBytesAtOnce = 4 * 1024 * 1024;
constexpr int ownRecordsAtOnce = 200;
constexpr qsizetype ownBytesAtOnce = 1024 * 1024;

size_t siblingsShown(const ObjectRecord& record, WallTime now)
{
    SiblingSet set = SiblingSet::decodeForRepair(record.key, record.bytes).value_or(SiblingSet());
    set.hideExpired(now);
    return set.hasValue() ? set.siblingCount() : 0; // concurrent deletes are no conflict
}

} // namespace

std::vector<Slot> slotsOfHeldReservedKeys(Store& store, const Replica& replica)
{
    std::vector<Slot> found;
    for (const QByteArrayView bytes : allReservedKeys) {
        const Key key = *Key::fromBytes(bytes.toByteArray());
        const Slot slot = replica.slot(key);
        if (store.slotSummary(slot).live == 0)
            continue;
        if (const Result<std::optional<QByteArray>> held = store.durableObject(slot, key); held && *held)
            found.push_back(slot);
    }
    return found;
}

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

PrefixScan scanForConflicts(const ObjectCursor& from)
{
    return {
        .from = from, .last = lastSlot, .maxRecords = conflictRecordsAtOnce, .maxBytes = conflictBytesAtOnce};
}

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

PrefixScan scanForOwnObjects(const ObjectCursor& from)
{
    return {.from = from, .last = lastSlot, .maxRecords = ownRecordsAtOnce, .maxBytes = ownBytesAtOnce};
}

OwnObjectsPage listOwnObjects(const OwnObjects& own, const ObjectPage& page)
{
    OwnObjectsPage found;
    found.next = page.next;
    for (const ObjectRecord& record : page.records) {
        if (!record.live || isReservedKey(record.key.bytes()) || !own.ring.isPrimary(own.self, record.slot))
            continue;
        Result<SiblingSet> set = shownCopy(own.replica, record.key);
        if (!set || set->hasValue())
            found.objects.push_back({record.key, std::move(set)});
    }
    return found;
}

} // namespace ringmaster
