// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/memtable.h"

#include "nodecore/io/sqlite/tables/prefetch.h"

namespace ringmaster {

Memtable::Memtable(qsizetype cacheBytes)
    : m_areas(areaCount)
    , m_isFilled(areaCount, 0)
    , m_cacheBytes(cacheBytes)
{}

Memtable::Entry* Memtable::find(Area area, const QByteArray& name)
{
    Entry* const entry = m_areas[area].find(name);
    if (entry != nullptr) {
        entry->m_used = true;
        ringmaster::prefetch(entry->m_durable.bytes);
    }
    return entry;
}

// Each pass uses what the pass before it has requested.
void Memtable::prefetch(std::span<const Prefetcher::Object> objects) const
{
    for (const Prefetcher::Object& object : objects)
        prefetchLine(&m_areas[areaOf(object.slot)]);
    QVarLengthArray<const Entry*, 256> entries;
    for (const auto& [slot, key] : objects) {
        if (const Entry* const entry = m_areas[areaOf(slot)].guess(key)) {
            prefetchObject(entry);
            entries.append(entry);
        }
    }
    for (const Entry* const entry : entries)
        ringmaster::prefetch(entry->m_durable.bytes);
}

const Memtable::Entry* Memtable::next(Area area, std::optional<QByteArrayView> after, Area last) const
{
    if (area > last)
        return nullptr;
    if (const Entry* const entry = m_areas[area].next(after))
        return entry;
    const qsizetype filled = QByteArrayView(m_isFilled).first(last + 1).indexOf(1, area + 1);
    return filled < 0 ? nullptr : m_areas[static_cast<size_t>(filled)].next(std::nullopt);
}

Memtable::Entry& Memtable::add(Area area, const QByteArray& name)
{
    auto entry = std::make_unique<Entry>();
    entry->m_name.append(name.constData(), name.size());
    entry->m_area = area;
    m_isFilled[area] = 1;
    return m_areas[area].add(std::move(entry));
}

Memtable::Entry& Memtable::addClean(Area area, const QByteArray& name, Value value)
{
    Entry& entry = add(area, name);
    entry.m_durable = std::move(value);
    moveTo(Entry::List::Clean, entry);
    return entry;
}

Memtable::Entry& Memtable::addUnread(Area area, const QByteArray& name)
{
    Entry& entry = add(area, name);
    entry.m_isUnread = true;
    entry.m_durable.present = true; // so that a fold never skips its removal
    return entry;
}

void Memtable::stage(Entry& entry, const Value& next)
{
    entry.m_latest = next;
    ++entry.m_pending;
    if (entry.m_list == Entry::List::Clean)
        moveTo(Entry::List::None, entry);
}

void Memtable::Entry::prefetchForCommit() const
{
    prefetchLine(m_before);
    prefetchLine(m_after);
    prefetchCount(m_durable.bytes);
    prefetchCount(m_latest.bytes);
}

void Memtable::commit(Entry& entry, Value next, quint64 seq, quint64 hash)
{
    moveTo(Entry::List::None, entry); // while it still has the size that its list has counted
    entry.m_goesFirst = !entry.m_durable.present || !next.present;
    entry.m_durable = std::move(next);
    entry.m_isUnread = false;
    entry.m_hash = hash;
    entry.m_durableSeq = seq;
    entry.m_used = false; // a flood of writes must not displace the entries that are read
    if (entry.m_pending > 0 && --entry.m_pending == 0)
        entry.m_latest = {};
    moveTo(Entry::List::Unfolded, entry);
}

void Memtable::rollBack(Entry& entry)
{
    if (entry.m_isUnread && entry.isPending())
        m_rolledBackUnread.push_back(&entry);
    entry.m_pending = 0;
    entry.m_latest = {};
    if (entry.m_list == Entry::List::None)
        moveTo(Entry::List::Clean, entry);
}

void Memtable::endRollBack()
{
    for (Entry* const entry : std::exchange(m_rolledBackUnread, {}))
        evict(*entry);
}

void Memtable::replay(Area area, const QByteArray& name, const Value& value, quint64 seq)
{
    Entry* const known = m_areas[area].find(name);
    commit(known != nullptr ? *known : add(area, name), value, seq);
}

void Memtable::markFolded(quint64 seq)
{
    while (m_unfolded.first != nullptr && m_unfolded.first->m_durableSeq <= seq) {
        Entry& entry = *m_unfolded.first;
        if (entry.m_area == areaOf(SideTable::Votes) && entry.m_durable.present && m_onVoteFolded)
            m_onVoteFolded(entry.name());
        // Every scan would have to pass the entry of a removal.
        const bool isUseless = !entry.m_durable.present || isReadOnlyInRanges(entry.m_area) ||
                               (entry.m_isSeldomRead && !entry.m_used);
        if (entry.m_pending == 0 && isUseless) {
            evict(entry);
            continue;
        }
        moveTo(entry.m_pending > 0 ? Entry::List::None : Entry::List::Clean, entry,
               entry.m_goesFirst && !entry.m_used ? End::Front : End::Back);
    }
}

qsizetype Memtable::roomFor(const Entry& entry) const
{
    return entry.m_goesFirst ? std::max(m_cacheBytes - m_unfoldedBytes, m_cacheBytes / 2) : m_cacheBytes;
}

void Memtable::trim()
{
    constexpr qsizetype shrinksBy = qsizetype{64} * 1024;
    m_cacheBytes =
        std::max(m_wantedCacheBytes, std::min(m_cacheBytes, m_cleanBytes + m_unfoldedBytes) - shrinksBy);
    // If every entry is used, the hand would go round the whole cache before it evicts one. But a fold adds
    // many entries at once, and the hand must then get past the used ones.
    constexpr qsizetype excessBytesPerChance = 32;
    qsizetype chancesLeft =
        std::max<qsizetype>(mostSecondChances, (m_cleanBytes - m_cacheBytes) / excessBytesPerChance);
    while (m_clean.first != nullptr && m_cleanBytes > roomFor(*m_clean.first)) {
        Entry& entry = *m_clean.first;
        if (const Entry* const next = entry.m_after) { // what the next eviction touches
            prefetchLine(&m_areas[next->m_area]);
            prefetchCount(next->m_durable.bytes);
            prefetchObject(next->m_after);
        }
        if (entry.m_used && chancesLeft > 0) {
            --chancesLeft;
            entry.m_used = entry.m_goesFirst = false;
            moveTo(Entry::List::Clean, entry);
            continue;
        }
        evict(entry);
    }
}

void Memtable::evict(Entry& entry)
{
    moveTo(Entry::List::None, entry);
    const Area area = entry.m_area;
    m_areas[area].erase(entry);
    m_isFilled[area] = m_areas[area].isEmpty() ? 0 : 1;
}

void Memtable::moveTo(Entry::List list, Entry& entry, End end)
{
    if (entry.m_list != Entry::List::None) {
        EntryList& from = listOf(entry.m_list);
        (entry.m_before != nullptr ? entry.m_before->m_after : from.first) = entry.m_after;
        (entry.m_after != nullptr ? entry.m_after->m_before : from.last) = entry.m_before;
        bytesOf(entry.m_list) -= costOf(entry);
    }
    entry.m_list = list;
    entry.m_before = entry.m_after = nullptr;
    if (list == Entry::List::None)
        return;
    EntryList& to = listOf(list);
    if (end == End::Front)
        entry.m_after = to.first;
    else
        entry.m_before = to.last;
    (entry.m_before != nullptr ? entry.m_before->m_after : to.first) = &entry;
    (entry.m_after != nullptr ? entry.m_after->m_before : to.last) = &entry;
    bytesOf(list) += costOf(entry);
}

qsizetype Memtable::costOf(const Entry& entry)
{
    // The overhead of the index, malloc and QByteArray.
    constexpr qsizetype overhead = sizeof(Entry) + 80;
    const qsizetype name = entry.m_name.size() > shortNameBytes ? entry.m_name.capacity() : 0;
    return overhead + name + entry.m_durable.bytes.capacity();
}

} // namespace ringmaster
