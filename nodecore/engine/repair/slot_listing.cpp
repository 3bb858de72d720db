// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/slot_listing.h"

#include "nodecore/engine/storage/preloader.h"

#include <algorithm>

namespace ringmaster {

namespace {

using Item = wire::SlotsReply::Item;
using Asked = std::vector<wire::SlotsRequest::Item>;

constexpr size_t maxItems = 2000;
constexpr int listRecordsAtOnce = 500;
constexpr qsizetype listBytesAtOnce = 1024 * 1024;
// Hashing an object reads all of it. A higher limit would block the node's thread for so long that the asking
// node gives up.
constexpr qsizetype maxBytesRead = 8 * 1024 * 1024;
constexpr int maxGap = 256; // slots

// Finds the end of a run of slots that one scan can list: there are no objects between them, and only the
// first slot may start in the middle.
Asked::const_iterator endOfRun(const Store& store, Asked::const_iterator first, Asked::const_iterator end)
{
    auto last = first;
    for (auto next = first + 1; next != end && next->slot > last->slot; ++next) {
        if (next->slot.value - last->slot.value > maxGap || next->after)
            return next;
        for (int between = last->slot.value + 1; between < next->slot.value; ++between) {
            if (store.slotSummary(Slot{static_cast<quint16>(between)}).objects > 0)
                return next;
        }
        last = next;
    }
    return last + 1;
}

class Listing {
public:
    Listing(const wire::SlotsRequest& request, qsizetype maxBytes)
        : m_maxItems(std::clamp<size_t>(request.enoughItems, 1, maxItems))
        , m_maxBytes(maxBytes)
    {
        m_reply.to = wire::replyTo(request);
    }

    bool isFull() const
    {
        return m_reply.items.size() >= m_maxItems || m_bytes >= m_maxBytes || m_bytesRead >= maxBytesRead;
    }
    // Returns false if the reply is full.
    bool add(const ObjectRecord& record, bool wantsObject)
    {
        if (isFull())
            return false;
        m_reply.items.push_back({record.slot, record.key, recordHash(record.key, record.bytes), {}});
        m_bytes += record.key.bytes().size();
        m_bytesRead += record.bytes.size();
        if (wantsObject) {
            m_reply.items.back().set = validSet(record);
            m_bytes += record.bytes.size();
        }
        return true;
    }
    void fail(Error error)
    {
        m_reply.items.clear();
        m_reply.error = std::move(error);
    }
    // stoppedIn: the first incomplete slot.
    wire::SlotsReply take(ptrdiff_t complete, std::optional<Slot> stoppedIn)
    {
        m_reply.complete = static_cast<quint16>(complete);
        if (stoppedIn && !m_reply.items.empty() && m_reply.items.back().slot == *stoppedIn)
            m_reply.upTo = m_reply.items.back().key;
        return std::move(m_reply);
    }

private:
    // Empty if the record is damaged: the asking node will request the key on its own.
    static QByteArray validSet(const ObjectRecord& record)
    {
        const Soundness soundness = SiblingSet::verify(record.key, record.bytes);
        if (soundness == Soundness::Unchecked)
            return SiblingSet::decode(record.key, record.bytes)->encoded();
        return soundness == Soundness::Sound ? record.bytes : QByteArray();
    }

    size_t m_maxItems;
    qsizetype m_maxBytes;
    qsizetype m_bytes = 0;
    qsizetype m_bytesRead = 0;
    wire::SlotsReply m_reply;
};

// Returns the first slot that is not complete.
Result<Asked::const_iterator> listRun(Store& store, Asked::const_iterator at, Asked::const_iterator end,
                                      Listing& listing)
{
    const Slot last = (end - 1)->slot;
    std::optional<ObjectCursor> cursor = ObjectCursor{at->slot, at->after};
    while (cursor) {
        Result<ObjectPage> page = store.scan(*cursor, last, listRecordsAtOnce, listBytesAtOnce);
        if (!page)
            return std::unexpected(page.error());
        for (const ObjectRecord& record : page->records) {
            while (at->slot < record.slot)
                ++at;
            if (at->slot == record.slot && !listing.add(record, at->wantsObjects))
                return at;
        }
        cursor = std::move(page->next);
    }
    return end;
}

} // namespace

ListedUpTo listedUpTo(const wire::SlotsRequest& request, const wire::SlotsReply& reply)
{
    if (reply.complete >= request.slots.size())
        return {slotCount, std::nullopt};
    return {request.slots[reply.complete].slot.value, reply.upTo};
}

std::vector<ObjectCursor> slotsAfter(const wire::SlotsRequest& request, const ListedUpTo& reached)
{
    std::vector<ObjectCursor> left;
    for (const wire::SlotsRequest::Item& asked : request.slots) {
        if (asked.slot.value >= reached.slot) {
            const bool isPartly = asked.slot.value == reached.slot && reached.after;
            left.push_back({asked.slot, isPartly ? reached.after : asked.after});
        }
    }
    return left;
}

wire::SlotsReply listSlots(Store& store, const wire::SlotsRequest& request, qsizetype maxBytes)
{
    Listing listing(request, maxBytes);
    const auto begin = request.slots.begin();
    auto at = begin;
    while (at != request.slots.end() && !listing.isFull()) {
        const auto end = endOfRun(store, at, request.slots.end());
        const Result<Asked::const_iterator> reached = listRun(store, at, end, listing);
        if (!reached) {
            listing.fail(reached.error());
            return listing.take(0, std::nullopt);
        }
        at = *reached;
        if (at != end)
            break;
    }
    return listing.take(at - begin, at == request.slots.end() ? std::nullopt : std::optional(at->slot));
}

// The last scan of a listing may read a whole page more than the reply takes.
void rehearseListSlots(StoreReader& reader, const wire::SlotsRequest& request, qsizetype maxBytes)
{
    using AskedSlot = wire::SlotsRequest::Item;
    const Asked& asked = request.slots;
    if (asked.empty())
        return;
    const bool wantsAllObjects = std::ranges::all_of(asked, &AskedSlot::wantsObjects);
    rehearseScans(
        reader,
        {.from = {asked.front().slot, asked.front().after},
         .last = asked.back().slot,
         .isScanned =
             [&asked](Slot slot) { return std::ranges::binary_search(asked, slot, {}, &AskedSlot::slot); },
         .maxRecords = std::min<int>(request.enoughItems, maxItems) + listRecordsAtOnce,
         .maxBytes = (wantsAllObjects ? std::min(maxBytes, maxBytesRead) : maxBytesRead) + listBytesAtOnce});
}

std::vector<Difference> differences(const std::vector<Item>& ours, const std::vector<Item>& theirs,
                                    const ListedUpTo& reached)
{
    std::vector<Difference> found;
    auto a = ours.begin();
    auto b = theirs.begin();
    while (a != ours.end() || b != theirs.end()) {
        const bool onlyOurs = b == theirs.end() || (a != ours.end() && isListedBefore(*a, *b));
        const bool onlyTheirs = !onlyOurs && (a == ours.end() || isListedBefore(*b, *a));
        if (!reached.covers(onlyTheirs ? *b : *a))
            break;
        if (onlyOurs || onlyTheirs || a->hash != b->hash)
            found.push_back({onlyTheirs ? nullptr : &*a, onlyOurs ? nullptr : &*b});
        a += onlyTheirs ? 0 : 1;
        b += onlyOurs ? 0 : 1;
    }
    return found;
}

} // namespace ringmaster
