// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/expiry_index.h"

#include <algorithm>
#include <tuple>

namespace ringmaster {

namespace {

constexpr char byKey = 'k';
constexpr char byTime = 't'; // sorts last, so a scan by time ends with the table
constexpr qsizetype timeNameBytes = 1 + 8;
constexpr quint64 signBit = quint64{1} << 63;

QByteArray nameByKey(const Key& key)
{
    return byKey + key.bytes();
}

// The bytes sort like the times, also before 1970.
void writeSortable(ByteWriter& to, WallTime time)
{
    to.u64(static_cast<quint64>(time.msSinceEpoch) ^ signBit);
}

WallTime readSortable(ByteReader& from)
{
    return {static_cast<qint64>(from.u64() ^ signBit)};
}

QByteArray nameByTime(WallTime time, const Key& key)
{
    ByteWriter to(timeNameBytes + key.bytes().size());
    to.u8(byTime);
    writeSortable(to, time);
    to.raw(key.bytes());
    return to.take();
}

WallTime timeIn(QByteArrayView name)
{
    ByteReader from(name.sliced(1));
    return readSortable(from);
}

WallTime dueIfStoredAt(WallTime now, const Sibling& version)
{
    const Ttl wait = std::min(ttlOf(version), timeLeft(version, now) + ExpiryIndex::longestDelay);
    return {now.msSinceEpoch + wait.count()};
}

} // namespace

bool ExpiryIndex::Entry::counts(const Sibling& version) const
{
    const auto renewal = renewals.find(version.dot);
    return due.contains(version.dot) &&
           version.renewal.stamp == (renewal == renewals.end() ? 0 : renewal->second);
}

std::optional<WallTime> ExpiryIndex::Entry::soleDue() const
{
    return due.size() == 1 ? std::optional(due.begin()->second) : std::nullopt;
}

QByteArray ExpiryIndex::Entry::encoded() const
{
    ByteWriter to;
    to.u8(first ? 1 : 0);
    if (first)
        writeSortable(to, *first);
    for (const auto& [dot, time] : due) {
        to.u64(dot.actor.value);
        to.varint(dot.counter);
        writeSortable(to, time);
        if (const auto renewal = renewals.find(dot); renewal != renewals.end()) {
            to.u64(renewal->second);
            to.varint(0);
        }
    }
    return to.take();
}

ExpiryIndex::Entry ExpiryIndex::entryOf(StoreReader& reader, const Key& key)
{
    const Result<std::optional<QByteArray>> bytes = reader.side(SideTable::Expiry, nameByKey(key));
    if (!bytes || !*bytes)
        return {};
    Entry entry;
    ByteReader from(**bytes);
    if (from.u8() != 0)
        entry.first = readSortable(from);
    for (Dot last; from.remaining() > 0 && !from.failed();) {
        const Dot dot{ActorId{from.u64()}, from.varint()};
        if (dot.counter == 0)
            entry.renewals[last] = dot.actor.value;
        else
            entry.due[last = dot] = readSortable(from);
    }
    return from.finished() ? entry : Entry();
}

ExpiryIndex::Entry ExpiryIndex::entryFor(const SiblingSet& set, const Entry& before) const
{
    Entry entry;
    const WallTime now = m_clock.wallNow();
    const std::vector<Sibling> siblings = set.effectiveSiblings();
    for (const Sibling& version : siblings) {
        if (version.tombstone || !expiryOf(version))
            continue;
        const WallTime anew = dueIfStoredAt(now, version);
        entry.due[version.dot] = before.counts(version) ? std::min(before.due.at(version.dot), anew) : anew;
        if (version.renewal.stamp != 0)
            entry.renewals[version.dot] = version.renewal.stamp;
    }
    if (set.hasStates()) { // some of them expire only together
        for (const auto& each : entry.due) {
            const WallTime at = each.second;
            const auto isDue = [&entry, at](Dot dot) {
                return entry.due.contains(dot) && entry.due.at(dot) <= at;
            };
            if ((!entry.first || at < entry.first) && !planExpiry(siblings, isDue).values.empty())
                entry.first = at;
        }
        return entry;
    }
    // The values of one actor can only be deleted from the oldest on.
    std::optional<ActorId> actor;
    for (const Dot dot : planExpiry(siblings, [](Dot) { return true; }).values) {
        if (std::exchange(actor, dot.actor) != dot.actor)
            entry.first = std::min(entry.first.value_or(entry.due[dot]), entry.due[dot]);
    }
    return entry;
}

void ExpiryIndex::update(WriteBatch& batch, const Key& key, const SiblingSet& set, bool mayBeIndexed)
{
    const Entry before = mayBeIndexed ? entryOf(m_store, key) : Entry();
    Entry after = entryFor(set, before);
    if (before.first && before.first < after.first && after.first == after.soleDue() &&
        m_exactUpTo < nameByTime(*before.first, key))
        after.first = before.first;
    replace(batch, key, before, after);
}

void ExpiryIndex::mend(WriteBatch& batch, const Key& key, const SiblingSet& set)
{
    update(batch, key, set);
    const std::optional<WallTime> first = entryOf(m_store, key).first;
    const auto isByTime = [](const WriteBatch::SideChange& change) { return change.name.startsWith(byTime); };
    if (first && std::ranges::none_of(batch.side, isByTime) &&
        !m_store.side(SideTable::Expiry, nameByTime(*first, key)).value_or(std::nullopt))
        schedule(batch, nameByTime(*first, key));
}

void ExpiryIndex::replace(WriteBatch& batch, const Key& key, const Entry& before, const Entry& after)
{
    if (before.first && before.first != after.first)
        batch.remove(SideTable::Expiry, nameByTime(*before.first, key));
    if (after.first && before.first != after.first)
        schedule(batch, nameByTime(*after.first, key));
    if (before == after)
        return;
    if (after.due.empty())
        batch.remove(SideTable::Expiry, nameByKey(key));
    else
        batch.put(SideTable::Expiry, nameByKey(key), after.encoded());
}

void ExpiryIndex::schedule(WriteBatch& batch, const QByteArray& place)
{
    batch.put(SideTable::Expiry, place, QByteArray(1, 0));
    m_emptyUpTo = std::min(m_emptyUpTo, place.left(timeNameBytes));
    if (m_onScheduled)
        m_onScheduled();
}

std::vector<Dot> ExpiryIndex::dueValuesOf(const Key& key) const
{
    std::vector<Dot> dots;
    const WallTime now = m_clock.wallNow();
    for (const auto& [dot, due] : entryOf(m_store, key).due) {
        if (due < now) // not at `due`: the clock counts whole milliseconds
            dots.push_back(dot);
    }
    return dots;
}

bool ExpiryIndex::isDue(const Key& key, const Sibling& version) const
{
    const Entry entry = entryOf(m_store, key);
    return entry.counts(version) && entry.due.at(version.dot) < m_clock.wallNow();
}

void ExpiryIndex::noteEmptyUpTo(const QByteArray& name)
{
    if (name <= m_emptyUpTo)
        return;
    m_emptyUpTo = name;
    // A pending write may have removed earlier entries. If the disk refuses that, it refuses this one too.
    m_store.write({}, [this](const Result<void>& stored) {
        if (!stored)
            m_emptyUpTo.clear();
    });
}

Result<SidePage> ExpiryIndex::entriesByTime(StoreReader& reader, const QByteArray& after, int most) const
{
    return reader.sidePage(SideTable::Expiry, std::max({after, m_emptyUpTo, QByteArray(1, byTime)}), most);
}

Result<ExpiryIndex::Page> ExpiryIndex::dueKeys(const QByteArray& after, int most)
{
    const Result<SidePage> found = entriesByTime(m_store, after, most);
    if (!found)
        return std::unexpected(found.error());
    const QByteArray next = found->next.value_or(QByteArray());
    if (after <= m_emptyUpTo)
        noteEmptyUpTo(found->entries.empty() ? next : found->entries.front().name.left(timeNameBytes));
    const Page due = duePartOf(*found);
    Page page = withoutRenewed(due);
    if (after <= m_exactUpTo)
        m_exactUpTo =
            std::max({m_exactUpTo, due.next, due.places.empty() ? QByteArray() : due.places.back()});
    return page;
}

// Moves the entries that update() has left at an earlier time.
ExpiryIndex::Page ExpiryIndex::withoutRenewed(const Page& page)
{
    Page rest{.keys = {}, .places = {}, .next = page.next, .isEnd = page.isEnd};
    WriteBatch batch;
    for (size_t i = 0; i < page.keys.size(); ++i) {
        const Entry before = m_exactUpTo < page.places[i] ? entryOf(m_store, page.keys[i]) : Entry();
        if (before.first == timeIn(page.places[i]) && before.first < before.soleDue()) {
            Entry after = before;
            after.first = before.soleDue();
            replace(batch, page.keys[i], before, after);
            if (after.first >= m_clock.wallNow())
                continue;
        }
        rest.keys.push_back(page.keys[i]);
        rest.places.push_back(page.places[i]);
    }
    if (batch.side.empty())
        return rest;
    rest.isEnd = false;
    m_store.write(std::move(batch), [this](const Result<void>& stored) {
        if (!stored)
            m_exactUpTo.clear();
    });
    return rest;
}

ExpiryIndex::Page ExpiryIndex::duePartOf(const SidePage& found) const
{
    const QByteArray next = found.next.value_or(QByteArray());
    Page page;
    const WallTime now = m_clock.wallNow();
    for (const SideEntry& entry : found.entries) {
        const Result<Key> key = Key::fromBytes(entry.name.mid(timeNameBytes));
        if (!key)
            continue;
        if (timeIn(entry.name) >= now)
            return page;
        page.keys.push_back(*key);
        page.places.push_back(entry.name);
    }
    page.isEnd = next.isEmpty();
    if (!page.isEnd && timeIn(next) < now)
        page.next = next;
    return page;
}

WallTime ExpiryIndex::dueTimeAt(const QByteArray& place)
{
    return timeIn(place);
}

void ExpiryIndex::removeIfStale(WriteBatch& batch, const Key& key, const QByteArray& place) const
{
    const std::optional<WallTime> first = entryOf(m_store, key).first;
    if (!first || nameByTime(*first, key) != place)
        batch.remove(SideTable::Expiry, place);
}

void ExpiryIndex::rehearseKey(StoreReader& reader, const Key& key)
{
    std::ignore = reader.side(SideTable::Expiry, nameByKey(key));
}

void ExpiryIndex::rehearseMend(StoreReader& reader, const Key& key)
{
    if (const std::optional<WallTime> first = entryOf(reader, key).first)
        (void)reader.side(SideTable::Expiry, nameByTime(*first, key));
}

std::vector<Key> ExpiryIndex::rehearseDueKeys(StoreReader& reader, const QByteArray& after, int most) const
{
    Page page = duePartOf(entriesByTime(reader, after, most).value_or(SidePage()));
    for (size_t i = 0; i < page.keys.size(); ++i) {
        if (m_exactUpTo < page.places[i])
            rehearseKey(reader, page.keys[i]);
    }
    return std::move(page.keys);
}

} // namespace ringmaster
