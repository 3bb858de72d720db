// SPDX-License-Identifier: GPL-3.0-or-later
// Inspector: what a backup reads of a node.
#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"

namespace ringmaster {

namespace {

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
