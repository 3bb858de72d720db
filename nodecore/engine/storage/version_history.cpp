// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/version_history.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/storage/history_index.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/crdt/unknown_expiry.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>
#include <set>

namespace ringmaster {

namespace {

constexpr quint8 format = 1;
// A set that is larger than this leaves too little room in a batch of the store.
constexpr qsizetype largestSetWithHistory = 32 * 1024 * 1024;

constexpr auto passEvery = std::chrono::hours(1);
constexpr auto stepEvery = std::chrono::milliseconds(20);
constexpr int entriesAPage = 8;                   // each may have megabytes
constexpr qsizetype bytesAStep = 4 * 1024 * 1024; // the last page may exceed it

QByteArray encoded(const PastVersion& past)
{
    const Sibling& version = past.version;
    ByteWriter to(version.value.size() + version.metadata.size() + 64);
    to.u8(format);
    to.u64(static_cast<quint64>(past.superseded.msSinceEpoch));
    to.u64(version.dot.actor.value);
    to.varint(version.dot.counter);
    to.u64(static_cast<quint64>(version.written.msSinceEpoch));
    to.u8(version.tombstone ? 1 : 0);
    to.u64(version.checksum);
    to.bytes(version.metadata);
    to.bytes(version.value);
    return to.take();
}

// Does not verify the version's checksum.
std::optional<PastVersion> decoded(const QByteArray& bytes)
{
    ByteReader from(bytes);
    if (from.u8() != format)
        return std::nullopt;
    PastVersion past;
    past.superseded.msSinceEpoch = static_cast<qint64>(from.u64());
    Sibling& version = past.version;
    version.dot.actor = ActorId{from.u64()};
    version.dot.counter = from.varint();
    version.written.msSinceEpoch = static_cast<qint64>(from.u64());
    version.tombstone = from.u8() != 0;
    version.checksum = from.u64();
    version.metadata = from.bytes(SiblingSet::maxMetadataBytes);
    version.value = from.bytes(SiblingSet::maxValueBytes);
    return from.finished() ? std::optional(std::move(past)) : std::nullopt;
}

// Where a pass goes on after a page that cannot be read. Names begin with a hash, so this leaves out at most
// a 256th of them.
std::optional<QByteArray> pastUnreadable(const QByteArray& after)
{
    const quint8 first = after.isEmpty() ? 0 : static_cast<quint8>(after.front());
    return first == 0xff ? std::nullopt : std::optional(QByteArray(1, static_cast<char>(first + 1)));
}

// Joins small pages, because the store does not bound the bytes of one.
Result<SidePage> entriesOfStep(StoreReader& store, const QByteArray& after, int most)
{
    SidePage all{.entries = {}, .next = after};
    qsizetype bytes = 0;
    for (int asked = 0; all.next && asked < most && bytes < bytesAStep; asked += entriesAPage) {
        Result<SidePage> page = store.sidePage(SideTable::History, *all.next, entriesAPage);
        if (!page)
            return asked == 0 ? page : all;
        for (SideEntry& entry : page->entries) {
            bytes += entry.bytes.size();
            all.entries.push_back(std::move(entry));
        }
        all.next = page->next;
    }
    return all;
}

bool hasRoomForHistory(const StoreHealth& health)
{
    return health.state == StoreHealth::State::Ok && !health.isNearlyFull;
}

// Removes the whole history when the disk is nearly full. Removing less would let the disk fill again soon.
struct Eviction {
    static constexpr auto lookEvery = std::chrono::milliseconds(250);
    static constexpr int entriesAStep = 2048;

    Store& store;
    const Clock& clock;
    Timers& timers;
    const Preloader& preloader;

    // after: where a pass goes on; nothing if none is under way.
    void schedule(const std::optional<QByteArray>& after) const
    {
        timers.startAt(clock.now() + (after ? stepEvery : lookEvery), [*this, after] {
            if (!after && hasRoomForHistory(store.health()))
                return schedule(std::nullopt);
            const QByteArray from = after.value_or(QByteArray());
            preloader.load(
                [from](StoreReader& reader) {
                    (void)reader.sidePage(SideTable::History, from, entriesAStep);
                },
                [*this, from] { step(from); });
        });
    }

    void step(const QByteArray& after) const
    {
        const Result<SidePage> page = entriesOfStep(store, after, entriesAStep);
        if (!page || page->entries.empty())
            return schedule(page ? page->next : pastUnreadable(after));
        std::set<QByteArray> names;
        for (const SideEntry& entry : page->entries)
            names.insert({entry.name, HistoryIndex::nameFor(entry)});
        WriteBatch batch;
        for (const QByteArray& name : names)
            batch.remove(SideTable::History, name);
        store.write(std::move(batch), [](const Result<void>&) {}); // refused: the next pass removes them
        schedule(page->next);
    }
};

// An entry has no room for a renewal, so the version counts as written then, with the TTL of then.
void applyRenewal(const Key& key, Sibling& version)
{
    if (version.renewal.stamp == 0)
        return;
    version.written = version.renewal.at;
    version.metadata =
        withTtl(withoutMetadataField(version.metadata, metadata_tag::ttl), version.renewal.ttl);
    version.checksum = checksumOf(key, version);
}

// A join comes after its parts, so that the limits remove it last.
std::vector<Sibling> rememberedStates(const Key& key, std::vector<Sibling> superseded,
                                      std::vector<Sibling> before, WallTime now)
{
    std::erase_if(before,
                  [&key](const Sibling& version) { return checksumOf(key, version) != version.checksum; });
    before = crdt::withInheritedExpiries(std::move(before));
    for (Sibling& version : superseded) {
        if (crdt::hasUnknownExpiry(version.metadata)) {
            version.metadata = crdt::inheritedMetadata(version.written, version.metadata, before);
            version.checksum = checksumOf(key, version);
        }
        version = crdt::asRemembered(std::move(version), before, now);
    }
    std::stable_partition(superseded.begin(), superseded.end(), [&key](const Sibling& version) {
        return version.tombstone || checksumOf(key, version) == version.checksum;
    });
    for (Sibling& version : superseded)
        version.checksum = checksumOf(key, version);
    return superseded;
}

} // namespace

VersionHistory::VersionHistory(Store& store, const Clock& clock, Timers& timers, HistoryLimits limits)
    : m_store(store)
    , m_clock(clock)
    , m_timers(timers)
    , m_limits(limits)
    , m_stepSize(entriesAPage)
{}

qsizetype VersionHistory::keep(WriteBatch& batch, const Key& key, const std::vector<Sibling>& before,
                               const SiblingSet& after)
{
    const bool hasRoom = hasRoomForHistory(m_store.health()) && !batch.objects.empty() &&
                         batch.objects.back().bytes.value_or(QByteArray()).size() <= largestSetWithHistory;
    if (!isOn() || !hasRoom)
        return 0;
    std::vector<Sibling> superseded;
    const std::vector<Sibling> present = after.allSiblings();
    std::copy_if(before.begin(), before.end(), std::back_inserter(superseded), [&](const Sibling& version) {
        return version.value.size() <= m_limits.bytes && checksumOf(key, version) == version.checksum &&
               std::none_of(present.begin(), present.end(),
                            [&](const Sibling& other) { return other.dot == version.dot; });
    });
    for (Sibling& version : superseded)
        applyRenewal(key, version);
    if (after.hasStates()) {
        superseded = rememberedStates(key, std::move(superseded), before, m_clock.wallNow());
        std::erase_if(superseded, [this](const Sibling& join) { return join.value.size() > m_limits.bytes; });
    }
    if (superseded.empty())
        return 0;

    Result<HistoryIndex> index = HistoryIndex::of(m_store, key);
    if (!index)
        return 0;
    m_kept += superseded.size();
    qsizetype added = 0;
    std::vector<QByteArray> entries;
    for (const Sibling& version : superseded)
        added += entries.emplace_back(encoded({version, m_clock.wallNow()})).size();
    return std::move(*index).append(m_store, batch, std::move(entries), m_limits) ? added : 0;
}

Result<std::vector<PastVersion>> VersionHistory::of(const Key& key) const
{
    const auto names = HistoryIndex::of(m_store, key).transform(&HistoryIndex::names);
    if (!names)
        return std::unexpected(names.error());
    std::vector<PastVersion> versions;
    for (auto name = names->rbegin(); name != names->rend(); ++name) {
        const Result<std::optional<QByteArray>> entry = m_store.side(SideTable::History, *name);
        if (!entry)
            return std::unexpected(entry.error());
        std::optional<PastVersion> past = decoded(entry->value_or(QByteArray()));
        // A write that is repeated under another actor supersedes the same versions again.
        const auto isKnown = [&](const PastVersion& other) { return other.version.dot == past->version.dot; };
        if (past && checksumOf(key, past->version) == past->version.checksum &&
            std::none_of(versions.begin(), versions.end(), isKnown))
            versions.push_back(std::move(*past));
    }
    return versions;
}

void VersionHistory::rehearseKey(StoreReader& reader, const Key& key)
{
    if (const Result<HistoryIndex> index = HistoryIndex::of(reader, key)) {
        for (const QByteArray& name : index->names())
            (void)reader.side(SideTable::History, name);
    }
}

bool VersionHistory::hasRoom() const
{
    return hasRoomForHistory(m_store.health());
}

void VersionHistory::start()
{
    const auto first = m_store.sideScan(SideTable::History, {}, 1);
    if (isOn() || !first || !first->empty())
        removeSome({});
    if (isOn())
        Eviction{.store = m_store, .clock = m_clock, .timers = m_timers, .preloader = m_preloader}.schedule(
            std::nullopt);
}

void VersionHistory::loadAndRemoveSome(const QByteArray& after)
{
    if (after.isEmpty())
        m_stepSize.beginAfterRest(m_kept);
    else
        m_stepSize.beginNext(m_kept);
    m_preloader.load(
        [this, after](StoreReader& reader) {
            const auto page = reader.sidePage(SideTable::History, after, m_stepSize.entries());
            if (page && !page->entries.empty()) // its index may lie before the page
                (void)reader.side(SideTable::History, HistoryIndex::nameFor(page->entries.front()));
        },
        [this, after] { removeSome(after); });
}

void VersionHistory::removeSome(QByteArray after)
{
    const auto page = entriesOfStep(m_store, after, m_stepSize.entries());
    const WallTime now = m_clock.wallNow();
    const auto oldest = now.msSinceEpoch - m_limits.age / std::chrono::milliseconds(1);
    std::set<QByteArray> names;
    if (page) {
        for (const SideEntry& entry : page->entries) {
            const std::optional<PastVersion> past = decoded(entry.bytes);
            const QByteArray index = HistoryIndex::nameFor(entry);
            if (isOn() && (past ? past->superseded.msSinceEpoch >= oldest : entry.name == index))
                continue;
            names.insert({entry.name, index});
        }
    }
    WriteBatch batch;
    for (const QByteArray& name : names)
        batch.remove(SideTable::History, name);
    if (!batch.side.empty())
        m_store.write(std::move(batch), [](const Result<void>&) {}); // refused: the next pass removes them
    const std::optional<QByteArray> next = page ? page->next : pastUnreadable(after);
    if (!next && !isOn())
        return;
    const Duration pause = next ? Duration(stepEvery) : Duration(passEvery);
    m_timers.startAt(m_clock.now() + pause, [this, next] { loadAndRemoveSome(next.value_or(QByteArray())); });
}

} // namespace ringmaster
