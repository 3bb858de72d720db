// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/node/object_listing.h"

#include "nodecore/base/reserved_keys.h"

namespace ringmaster {

namespace {

constexpr int conflictRecordsAtOnce = 2000;
constexpr qsizetype conflictBytesAtOnce = 4 * 1024 * 1024;
constexpr int ownRecordsAtOnce = 200;
constexpr qsizetype ownBytesAtOnce = 1024 * 1024;

} // namespace

Result<PageOfConflicts> findConflicts(Store& store, const ObjectCursor& from, int limit)
{
    const Result<ObjectPage> page = store.scan(from, lastSlot, conflictRecordsAtOnce, conflictBytesAtOnce);
    if (!page)
        return tl::make_unexpected(page.error());
    PageOfConflicts found;
    found.next = page->next;
    for (const ObjectRecord& record : page->records) {
        // Two dots are enough to detect a conflict; only then is the whole set read.
        if (SiblingSet::dotsIn(record.bytes, 2).size() < 2 || isReservedKey(record.key.bytes()) ||
            SiblingSet::verify(record.key, record.bytes) > Soundness::Incomplete)
            continue;
        const quint64 siblings = SiblingSet::dotsIn(record.bytes, SiblingSet::maxSiblings).size();
        found.conflicts.push_back({record.key, siblings});
        if (found.conflicts.size() == static_cast<size_t>(limit)) {
            if (&record != &page->records.back())
                found.next = ObjectCursor{record.slot, record.key};
            break;
        }
    }
    return found;
}

Result<OwnObjectsPage> listOwnObjects(const OwnObjects& own, const ObjectCursor& from)
{
    const Result<ObjectPage> page = own.store.scan(from, lastSlot, ownRecordsAtOnce, ownBytesAtOnce);
    if (!page)
        return tl::make_unexpected(page.error());
    OwnObjectsPage found;
    found.next = page->next;
    for (const ObjectRecord& record : page->records) {
        if (!record.live || isReservedKey(record.key.bytes()) || !own.ring.isPrimary(own.self, record.slot))
            continue;
        const Result<QByteArray> bytes = own.replica.read(record.key);
        found.objects.push_back({record.key, bytes ? SiblingSet::decode(record.key, *bytes)
                                                   : tl::make_unexpected(bytes.error())});
    }
    return found;
}

} // namespace ringmaster
