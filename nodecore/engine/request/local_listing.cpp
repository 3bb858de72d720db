// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/local_listing.h"

#include "nodecore/engine/request/found_keys.h"
#include "nodecore/engine/version/edit.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int maxObjectsLookedAt = 1024; // a full page, and a few tombstones
constexpr quint64 maxNamesCompared = 8192;
constexpr qsizetype maxBytesLookedAt = 4 * 1024 * 1024;
constexpr size_t maxHintsLookedAt = 1000;

// A damaged record counts as having a value, as its label says.
bool showsValue(const ObjectRecord& record, WallTime now)
{
    if (record.soleUntil)
        return now < *record.soleUntil;
    if (!record.live ||
        (!SiblingSet::hasExpiry(record.bytes) && SiblingSet::dotsIn(record.bytes, 2).size() < 2))
        return record.live;
    Result<SiblingSet> set = SiblingSet::decode(record.key, record.bytes);
    if (set)
        set->hideExpired(now);
    return !set || isPresent(*set);
}

// Returns a page that includes the objects with the request's prefix, and may include others.
Result<ObjectPage> scanForListing(StoreReader& store, const wire::KeysRequest& request)
{
    const ObjectCursor from{request.slot, request.after};
    const std::optional<Slot> end =
        request.prefix.isEmpty() ? std::nullopt : lastSlotWithinBound(store, request);
    Result<ObjectPage> page = store.scanPrefix({.from = from,
                                                .last = end.value_or(request.last),
                                                .prefix = end ? request.prefix : QByteArray(),
                                                .maxRecords = maxObjectsLookedAt,
                                                .maxBytes = maxBytesLookedAt,
                                                .skipsSoleValues = true});
    if (page && !page->next && end && *end != request.last)
        page->next = ObjectCursor{Slot{static_cast<quint16>(end->value + 1)}, std::nullopt};
    return page;
}

wire::KeysReply listObjects(Store& store, const wire::KeysRequest& request, WallTime now)
{
    wire::KeysReply reply;
    const Result<ObjectPage> page = scanForListing(store, request);
    if (!page) {
        reply.error = page.error();
        return reply;
    }
    const auto limit = std::min<quint64>(request.limit, wire::maxKeysInPage);
    qsizetype keyBytes = 0;
    for (const ObjectRecord& record : page->records) {
        if (!record.key.bytes().startsWith(request.prefix) || !showsValue(record, now))
            continue;
        reply.items.push_back({record.slot, record.key});
        keyBytes += record.key.bytes().size();
        if (reply.items.size() == limit || keyBytes >= enoughListedBytes) {
            reply.more = true;
            reply.nextSlot = record.slot;
            reply.nextAfter = record.key;
            return reply;
        }
    }
    reply.more = page->next.has_value();
    if (page->next) {
        reply.nextSlot = page->next->slot;
        reply.nextAfter = page->next->after;
    }
    return reply;
}

// A hint's set is read from the store to see whether it has a value, so one call reads a limited
// number of hints and bytes.
wire::KeysReply listHints(HintStore& hints, const wire::KeysRequest& request, WallTime now)
{
    wire::KeysReply reply;
    const std::vector<HintStore::Place> places =
        hints.keysIn({request.slot, request.after}, request.last, maxHintsLookedAt + 1);
    const auto limit = std::min<quint64>(request.limit, wire::maxKeysInPage);
    size_t looked = 0;
    qsizetype readBytes = 0;
    qsizetype keyBytes = 0;
    for (const HintStore::Place& place : places) {
        if (looked == maxHintsLookedAt || readBytes >= maxBytesLookedAt || reply.items.size() == limit ||
            keyBytes >= enoughListedBytes) {
            reply.more = true;
            return reply;
        }
        ++looked;
        reply.nextSlot = place.slot;
        reply.nextAfter = place.key;
        if (!place.key.bytes().startsWith(request.prefix))
            continue;
        readBytes += hints.bytesFor(place.key);
        Result<SiblingSet> kept = hints.durableFor(place.key);
        if (!kept) {
            reply.error = kept.error();
            return reply;
        }
        kept->hideExpired(now);
        if (!isPresent(*kept))
            continue;
        reply.items.push_back({place.slot, place.key});
        keyBytes += place.key.bytes().size();
    }
    return reply;
}

} // namespace

wire::KeysReply listKeys(Store& store, const Replica& replica, HintStore& hints,
                         const wire::KeysRequest& request)
{
    wire::KeysReply reply;
    if (request.ofHints)
        reply = listHints(hints, request, replica.wallNow());
    else if (const std::optional<Error> why = replica.whyAbsenceIsUnproven(request.slot))
        reply.error = why;
    else
        reply = listObjects(store, request, replica.wallNow());
    reply.to = wire::replyTo(request);
    return reply;
}

void rehearseListKeys(StoreReader& reader, const HintStore& hints, const wire::KeysRequest& request)
{
    if (request.last < request.slot)
        return;
    if (!request.ofHints)
        return (void)scanForListing(reader, request);
    hints.rehearseKeysIn(reader, {.from = {request.slot, request.after},
                                  .last = request.last,
                                  .prefix = request.prefix,
                                  .maxRecords = maxHintsLookedAt,
                                  .maxBytes = maxBytesLookedAt});
}

std::optional<Slot> lastSlotWithinBound(const StoreReader& store, const wire::KeysRequest& request)
{
    const quint64 bound = request.prefix.isEmpty() ? maxObjectsLookedAt : maxNamesCompared;
    const int first = request.slot.value;
    quint64 objects = 0;
    for (int slot = first; slot <= request.last.value; ++slot) {
        objects += store.slotSummary(Slot{static_cast<quint16>(slot)}).objects;
        if (objects > bound)
            return slot == first ? std::nullopt : std::optional(Slot{static_cast<quint16>(slot - 1)});
    }
    return request.last;
}

} // namespace ringmaster
