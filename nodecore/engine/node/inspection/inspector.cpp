// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/inspection/inspector.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/repair/reaping/tombstone_reaper.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"

namespace ringmaster {

namespace {

constexpr int recordsToList = 200;
constexpr int recordsToSearch = 2000;
constexpr qsizetype bytesToRead = 2 * 1024 * 1024;

bool hasTombstone(const SlotSummary& slot)
{
    return slot.objects != slot.live;
}

bool isWithin(SlotRange range, Slot slot)
{
    return static_cast<quint16>(slot.value - range.first.value) < range.slots();
}

// Returns the index of the slot's ancestor on this level.
int ancestorOf(Slot slot, int level)
{
    return slot.value / HashTree::widthOf(HashTree::leafLevel - level);
}

// Returns the records with the largest measure above `least`. Decodes only these, and leaves out damaged
// ones.
template <class Measure>
std::vector<KeySize> largestBy(const std::vector<ObjectRecord>& records, size_t least, Measure measure)
{
    std::vector<std::pair<size_t, const ObjectRecord*>> ranked;
    for (const ObjectRecord& record : records) {
        const bool isShown = record.live && !isReservedKey(record.key.bytes());
        if (const size_t size = isShown ? measure(record) : 0; size > least)
            ranked.emplace_back(size, &record);
    }
    std::stable_sort(ranked.begin(), ranked.end(),
                     [](const auto& a, const auto& b) { return a.first > b.first; });
    ranked.resize(std::min(ranked.size(), PageOfLargest::most));
    std::vector<KeySize> sizes;
    for (const auto& [size, record] : ranked) {
        const Result<SiblingSet> set = SiblingSet::decode(record->key, record->bytes);
        if (!set)
            continue;
        quint64 bytes = 0;
        for (const Sibling& sibling : set->allSiblings())
            bytes += static_cast<quint64>(sibling.value.size());
        sizes.push_back({record->key, bytes, set->siblingCount()});
    }
    return sizes;
}

constexpr int setsPerPage = 1000;
constexpr qsizetype setBytesPerPage = 1024 * 1024;

// Collects the sets of one page.
struct PageUnderWay {
    PageOfSets page;
    qsizetype bytes = 0;

    // Ends the page after this set if it is full.
    void add(Slot slot, SetRecord record)
    {
        bytes += record.key.bytes().size() + record.set.size();
        if (page.records.size() + 1 >= size_t(setsPerPage) || bytes >= setBytesPerPage)
            page.next = ObjectCursor{slot, record.key};
        page.records.push_back(std::move(record));
    }
};

std::unexpected<Error> unreadableSet(const Key& key, const Error& why)
{
    return failure(why.code, QStringLiteral("The key %1 (percent-encoded) cannot be copied: %2.")
                                 .arg(QString::fromLatin1(key.bytes().toPercentEncoding()), why.message));
}

Holding holdingOf(Slot slot, const PeerDirectory& peers)
{
    return peers.rings().holds(peers.self(), slot) ? Holding::Owned : Holding::Unowned;
}

Result<void> addHints(PageUnderWay& to, HintStore& hints, const ObjectCursor& from)
{
    for (const HintStore::Place& place : hints.keysIn(from, from.slot, setsPerPage)) {
        const Result<SiblingSet> set = hints.durableFor(place.key);
        if (!set)
            return unreadableSet(place.key, set.error());
        to.add(place.slot, {place.key, set->encoded()});
        if (to.page.next)
            break;
    }
    return {};
}

Result<void> addObjects(PageUnderWay& to, const Inspector::Ports& ports, const ObjectCursor& from)
{
    if (ports.store.slotSummary(from.slot).objects == 0)
        return {};
    const int room = setsPerPage - static_cast<int>(to.page.records.size());
    const Result<ObjectPage> found = ports.store.scan(from, from.slot, room, setBytesPerPage - to.bytes);
    if (!found)
        return std::unexpected(found.error());
    for (const ObjectRecord& record : found->records) {
        const bool isPlain = !ports.replica.isHeldBack(record.key) &&
                             SiblingSet::verify(record.key, record.bytes) == Soundness::Sound;
        // The replica converts an older format, and has a damaged record repaired.
        const Result<QByteArray> set = isPlain ? record.bytes : ports.replica.read(record.key);
        if (!set)
            return unreadableSet(record.key, set.error());
        to.add(record.slot, {record.key, *set});
        if (to.page.next)
            return {};
    }
    to.page.next = found->next;
    return {};
}

} // namespace

bool Inspector::isShared(const SharedRange& shared, Slot slot) const
{
    const RingView& rings = m_ports.peers.rings();
    return isWithin(shared.range, slot) && rings.holds(m_ports.peers.self(), slot) &&
           rings.holds(shared.peer, slot);
}

TreePath Inspector::treePath(const SharedRange& shared, Slot towards) const
{
    TreePath path;
    HashTree::Builder builder(HashTree::Builder::Leaves::Kept, m_ports.store.totals().objects);
    m_ports.store.forEachSlot([&](Slot slot, const SlotSummary& held) {
        if (!isShared(shared, slot))
            return;
        builder.add(slot, held.hash);
        path.root.objects += held.objects;
        for (int level = 0;
             level < HashTree::leafLevel && ancestorOf(slot, level) == ancestorOf(towards, level); ++level)
            path.children[size_t(level)][size_t(ancestorOf(slot, level + 1) % HashTree::fanOut)].objects +=
                held.objects;
    });
    const HashTree tree = std::move(builder).finish();
    path.root.hash = tree.root();
    for (int level = 0; level < HashTree::leafLevel; ++level) {
        int index = ancestorOf(towards, level) * HashTree::fanOut;
        for (TreePath::Branch& child : path.children[size_t(level)])
            child.hash = tree.at(level + 1, index++);
    }
    path.reachesPeer = m_ports.peers.isReachable(shared.peer);
    return path;
}

bool Inspector::isHeldBack(const Key& key) const
{
    return m_ports.replica.isHeldBack(key);
}

HeldCopy Inspector::copyOf(const ObjectRecord& record) const
{
    HeldCopy copy{record.slot, record.key, recordHash(record.key, record.bytes),
                  SiblingSet::decode(record.key, record.bytes)};
    if (m_ports.replica.isHeldBack(record.key))
        copy.set = failure(ErrorCode::Unavailable, QStringLiteral("a write of the key is being repeated"));
    return copy;
}

void Inspector::copies(const SharedRange& shared, const ObjectCursor& from, Done<PageOfCopies> done) const
{
    const PrefixScan scan{
        .from = from, .last = shared.range.last, .maxRecords = recordsToList, .maxBytes = bytesToRead};
    m_ports.preloader.scan(scan, [*this, shared, done = std::move(done)](const Result<ObjectPage>& page) {
        if (!page)
            return done(std::unexpected(page.error()));
        PageOfCopies found{{}, page->next};
        for (const ObjectRecord& record : page->records) {
            if (isShared(shared, record.slot) && !isReservedKey(record.key.bytes()))
                found.copies.push_back(copyOf(record));
        }
        done(std::move(found));
    });
}

void Inspector::tombstones(const ObjectCursor& from, Done<PageOfCopies> done) const
{
    const auto rehearse = [from](StoreReader& reader) {
        rehearseScans(reader,
                      {.from = from,
                       .isScanned = [&reader](Slot slot) { return hasTombstone(reader.slotSummary(slot)); },
                       .maxRecords = recordsToList,
                       .maxBytes = bytesToRead});
    };
    m_ports.preloader.load(rehearse, [*this, from, done = std::move(done)] { done(readTombstones(from)); });
}

// Reads only slots whose summary counts a tombstone.
Result<PageOfCopies> Inspector::readTombstones(const ObjectCursor& from) const
{
    Store& store = m_ports.store;
    PageOfCopies found;
    int recordsLeft = recordsToList;
    qsizetype bytesLeft = bytesToRead;
    for (int number = from.slot.value; number < slotCount && !found.next; ++number) {
        const Slot slot{static_cast<quint16>(number)};
        if (!hasTombstone(store.slotSummary(slot)))
            continue;
        const ObjectCursor cursor = slot == from.slot ? from : ObjectCursor{slot, std::nullopt};
        if (recordsLeft <= 0 || bytesLeft <= 0) {
            found.next = cursor;
            break;
        }
        const Result<ObjectPage> page = store.scan(cursor, slot, recordsLeft, bytesLeft);
        if (!page)
            return std::unexpected(page.error());
        for (const ObjectRecord& record : page->records) {
            --recordsLeft;
            bytesLeft -= record.bytes.size();
            if (!record.live && !isReservedKey(record.key.bytes()))
                found.copies.push_back(copyOf(record));
        }
        found.next = page->next;
    }
    return found;
}

void Inspector::largest(const ObjectCursor& from, Done<PageOfLargest> done) const
{
    const PrefixScan scan{
        .from = from, .last = lastSlot, .maxRecords = recordsToSearch, .maxBytes = bytesToRead};
    m_ports.preloader.scan(scan, [done = std::move(done)](const Result<ObjectPage>& page) {
        if (!page)
            return done(std::unexpected(page.error()));
        const auto storedBytes = [](const ObjectRecord& record) { return size_t(record.bytes.size()); };
        const auto siblings = [](const ObjectRecord& record) {
            if (SiblingSet::dotsIn(record.bytes, 2).size() < 2)
                return size_t{1};
            return SiblingSet::decode(record.key, record.bytes).value_or(SiblingSet()).siblingCount();
        };
        done(PageOfLargest{largestBy(page->records, 0, storedBytes), largestBy(page->records, 1, siblings),
                           page->next});
    });
}

ReapState Inspector::reapState(const Key& key) const
{
    const Slot slot = m_ports.replica.slot(key);
    HeldCopy copy{slot, key, 0, SiblingSet()};
    if (const Result<QByteArray> bytes = m_ports.replica.read(key); !bytes)
        copy.set = std::unexpected(bytes.error());
    else if (!bytes->isEmpty())
        copy = copyOf({.slot = slot, .key = key, .bytes = *bytes});
    const ReapVoter& voter = m_ports.reaper.voter();
    const ReapVoter::Item tombstone{key, copy.hash};
    const bool hasNoValue = copy.set && !copy.set->hasValue();
    const std::vector<NodeId>& primaries = m_ports.peers.ring().preferenceList(slot);
    const bool leads = !primaries.empty() && primaries.front() == m_ports.peers.self();
    return {.copy = copy,
            .hinted = m_ports.hints.durableFor(key),
            .voters = voter.members(),
            .view = voter.view(),
            .wouldVote =
                voter.wouldVoteFor(tombstone).transform([&](bool isClear) { return isClear && hasNoValue; }),
            .rules = m_ports.reaper.rules(),
            .progress = leads ? std::optional(m_ports.reaper.progressOf(tombstone)) : std::nullopt};
}

HotSpots Inspector::hotSpots() const
{
    return m_ports.hotSpots.hotSpots(m_ports.clock.now());
}

std::optional<Error> Inspector::whyNoBackupSource() const
{
    const auto because = [](const QString& why) { return Error{ErrorCode::Unavailable, why}; };
    const PeerDirectory& peers = m_ports.peers;
    if (peers.ring().isEmpty())
        return because(QStringLiteral("This node does not know the ring yet."));
    if (peers.isUnfilled(peers.self()))
        return because(QStringLiteral("This node has lost its disk or its data folder was moved, and the "
                                      "others have not refilled it yet."));
    if (!m_ports.summariesAreSound)
        return because(QStringLiteral("This node was not stopped cleanly, and is still checking its data."));
    return std::nullopt;
}

SlotHashes Inspector::ownedHashes(int segment) const
{
    SlotHashes hashes{};
    for (size_t i = 0; i < hashes.size(); ++i) {
        const Slot slot = slotOfSegment(segment, i);
        if (m_ports.peers.rings().holds(m_ports.peers.self(), slot))
            hashes[i] = m_ports.store.slotSummary(slot).hash;
    }
    return hashes;
}

Result<PageOfSets> Inspector::sets(Holding holding, const SlotChoice& choice, const ObjectCursor& from) const
{
    PageUnderWay found;
    for (size_t i = indexInSegment(from.slot); i < choice.size() && !found.page.next; ++i) {
        if (!choice[i])
            continue;
        const Slot slot = slotOfSegment(segmentOf(from.slot), i);
        const ObjectCursor cursor = slot == from.slot ? from : ObjectCursor{slot, std::nullopt};
        Result<void> added;
        if (holding == Holding::Hints)
            added = addHints(found, m_ports.hints, cursor);
        else if (holdingOf(slot, m_ports.peers) == holding)
            added = addObjects(found, m_ports, cursor);
        if (!added)
            return std::unexpected(added.error());
    }
    return std::move(found.page);
}

void Inspector::loadSets(Holding holding, const SlotChoice& choice, const ObjectCursor& from,
                         std::function<void()> then) const
{
    const auto rehearse = [ports = m_ports, holding, choice, from](StoreReader& reader) {
        const Slot last = slotOfSegment(segmentOf(from.slot), choice.size() - 1);
        if (holding == Holding::Hints)
            return ports.hints.rehearseKeysIn(
                reader,
                {.from = from, .last = last, .maxRecords = setsPerPage, .maxBytes = 2 * setBytesPerPage});
        const auto isScanned = [&](Slot slot) {
            return choice[indexInSegment(slot)] && reader.slotSummary(slot).objects > 0 &&
                   holdingOf(slot, ports.peers) == holding;
        };
        rehearseScans(reader, {.from = from,
                               .last = last,
                               .isScanned = isScanned,
                               .maxRecords = setsPerPage,
                               .maxBytes = setBytesPerPage});
    };
    m_ports.preloader.load(rehearse, std::move(then));
}

} // namespace ringmaster
