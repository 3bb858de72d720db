// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/listing/sorted_keys.h"

#include <algorithm>
#include <string_view>

namespace ringmaster {

namespace {

// The first insertion after a copy of the set copies its chunk, and a page of keys touches a thousand chunks.
constexpr qsizetype mostKeysInChunk = 192;

// Compares unsigned bytes.
bool isLessKey(QByteArrayView a, QByteArrayView b)
{
    return std::string_view(a.data(), size_t(a.size())) < std::string_view(b.data(), size_t(b.size()));
}

bool isSeparator(char byte)
{
    return byte == ':' || byte == '/';
}

quint16 separatorsIn(QByteArrayView bytes)
{
    return static_cast<quint16>(std::count_if(bytes.begin(), bytes.end(), isSeparator));
}

} // namespace

// Returns the entry with the place of the key's bytes.
SortedKeys::Entry SortedKeys::Chunk::append(QByteArrayView key, Entry entry)
{
    entry.offset = static_cast<quint32>(bytes.size());
    entry.size = static_cast<quint16>(key.size());
    bytes.append(key);
    return entry;
}

// keep: takes the index of an entry. The result may have no entries.
template <class Keep>
SortedKeys::Chunk SortedKeys::Chunk::filtered(Keep keep) const
{
    Chunk kept;
    for (int i = 0; i < entries.size(); ++i) {
        if (keep(i))
            kept.entries.append(kept.append(keyOf(entries.at(i)), entries.at(i)));
    }
    if (!kept.entries.isEmpty())
        kept.least = kept.keyOf(kept.entries.first()).toByteArray();
    return kept;
}

const std::vector<int>& SortedKeys::starts() const
{
    if (m_starts.empty()) {
        int position = 0;
        for (const Chunk& chunk : m_chunks)
            m_starts.push_back(std::exchange(position, position + static_cast<int>(chunk.entries.size())));
    }
    return m_starts;
}

size_t SortedKeys::chunkAt(int position) const
{
    return static_cast<size_t>(std::ranges::upper_bound(starts(), position) - starts().begin()) - 1;
}

QByteArray SortedKeys::at(int position) const
{
    const size_t index = chunkAt(position);
    const Chunk& chunk = m_chunks[index];
    return chunk.keyOf(chunk.entries.at(position - starts()[index])).toByteArray();
}

// Returns the position of the first key for which isBefore is false.
template <class IsBefore>
int SortedKeys::partitionPoint(IsBefore isBefore) const
{
    const auto after = std::ranges::partition_point(m_chunks, isBefore, &Chunk::least);
    if (after == m_chunks.begin())
        return 0;
    const Chunk& chunk = *(after - 1);
    const auto entry = std::partition_point(chunk.entries.begin(), chunk.entries.end(),
                                            [&](const Entry& each) { return isBefore(chunk.keyOf(each)); });
    return starts()[size_t(after - m_chunks.begin() - 1)] + static_cast<int>(entry - chunk.entries.begin());
}

int SortedKeys::lowerBound(QByteArrayView key) const
{
    return partitionPoint([key](QByteArrayView each) { return isLessKey(each, key); });
}

std::optional<int> SortedKeys::positionOf(QByteArrayView key) const
{
    const int position = lowerBound(key);
    return position < m_size && !isLessKey(key, at(position)) ? std::optional(position) : std::nullopt;
}

SortedKeys::Range SortedKeys::rangeOf(QByteArrayView prefix) const
{
    return {lowerBound(prefix), partitionPoint([prefix](QByteArrayView each) {
                return isLessKey(each, prefix) || each.startsWith(prefix);
            })};
}

QList<SortedKeys::Group> SortedKeys::groupsBelow(const QByteArray& prefix, int most) const
{
    QList<Group> groups;
    const Range range = rangeOf(prefix);
    const auto isDeeper = [level = separatorsIn(prefix)](const Entry& entry) {
        return entry.separators > level;
    };
    for (int position = range.first; position < range.end && groups.size() < most;) {
        const size_t index = chunkAt(position);
        const Chunk& chunk = m_chunks[index];
        const Entry* const begin = chunk.entries.constData();
        const Entry* const end = begin + chunk.entries.size();
        const Entry* const deeper = std::find_if(begin + (position - starts()[index]), end, isDeeper);
        position = starts()[index] + static_cast<int>(deeper - begin);
        if (deeper == end || position >= range.end)
            continue;
        const QByteArray shared = *groupOf(chunk.keyOf(*deeper), prefix);
        const Range members = rangeOf(shared);
        groups.append({shared, members.size()});
        position = members.end;
    }
    return groups;
}

std::optional<QByteArray> SortedKeys::groupOf(QByteArrayView key, QByteArrayView prefix)
{
    if (key.size() < prefix.size() || key.first(prefix.size()) != prefix)
        return std::nullopt;
    const auto* separator = std::find_if(key.begin() + prefix.size(), key.end(), isSeparator);
    if (separator == key.end())
        return std::nullopt;
    return QByteArray(key.data(), separator + 1 - key.begin());
}

SortedKeys SortedKeys::slice(Range range) const
{
    SortedKeys part;
    for (int position = range.first; position < range.end;) {
        const size_t index = chunkAt(position);
        const int start = starts()[index];
        const int end = start + static_cast<int>(m_chunks[index].entries.size());
        const auto isInRange = [&](int i) { return start + i >= range.first && start + i < range.end; };
        const bool isWhole = start >= range.first && end <= range.end;
        part.m_chunks.push_back(isWhole ? m_chunks[index] : m_chunks[index].filtered(isInRange));
        part.m_bytes += part.m_chunks.back().bytes.size();
        position = end;
    }
    part.m_size = range.size();
    return part;
}

bool SortedKeys::insert(QByteArrayView key, Stamp stamp)
{
    auto after = std::ranges::upper_bound(m_chunks, key, isLessKey, &Chunk::least);
    if (after == m_chunks.begin()) {
        if (m_chunks.empty())
            m_chunks.emplace_back();
        m_chunks.front().least = key.toByteArray();
        after = m_chunks.begin() + 1;
    }
    Chunk& chunk = *(after - 1);
    Entry* const begin = chunk.entries.data();
    Entry* const end = begin + chunk.entries.size();
    Entry* const place = std::partition_point(
        begin, end, [&](const Entry& each) { return isLessKey(chunk.keyOf(each), key); });
    if (place != end && !isLessKey(key, chunk.keyOf(*place))) {
        place->stamp = std::max(place->stamp, stamp);
        return false;
    }
    chunk.entries.insert(place - begin, chunk.append(key, {.separators = separatorsIn(key), .stamp = stamp}));
    ++m_size;
    m_bytes += key.size();
    m_starts.clear();
    if (chunk.entries.size() > mostKeysInChunk)
        split(size_t(after - m_chunks.begin() - 1));
    return true;
}

void SortedKeys::split(size_t chunk)
{
    const Chunk full = std::move(m_chunks[chunk]);
    m_chunks[chunk] = full.filtered([](int i) { return i < mostKeysInChunk / 2; });
    m_chunks.insert(m_chunks.begin() + static_cast<std::ptrdiff_t>(chunk) + 1,
                    full.filtered([](int i) { return i >= mostKeysInChunk / 2; }));
}

// Removes the entries in the range for which `remove` is true, and returns their number.
template <class Remove>
int SortedKeys::removeIf(Range range, Remove remove)
{
    int removed = 0;
    for (int position = range.first; position < range.end;) {
        const size_t index = chunkAt(position);
        Chunk& chunk = m_chunks[index];
        const int start = starts()[index];
        const int end = std::min(start + static_cast<int>(chunk.entries.size()), range.end);
        const Entry* const entries = chunk.entries.constData();
        if (std::any_of(entries + (position - start), entries + (end - start), remove)) {
            Chunk kept = chunk.filtered(
                [&](int i) { return start + i < position || start + i >= end || !remove(entries[i]); });
            removed += static_cast<int>(chunk.entries.size() - kept.entries.size());
            m_bytes -= chunk.bytes.size() - kept.bytes.size();
            chunk = std::move(kept);
        }
        position = end;
    }
    std::erase_if(m_chunks, [](const Chunk& chunk) { return chunk.entries.isEmpty(); });
    m_size -= removed;
    m_starts.clear();
    return removed;
}

bool SortedKeys::remove(QByteArrayView key)
{
    const std::optional<int> position = positionOf(key);
    return position && removeIf({*position, *position + 1}, [](const Entry&) { return true; }) > 0;
}

int SortedKeys::removeOlder(QByteArrayView prefix, Stamp stamp)
{
    return removeIf(rangeOf(prefix), [stamp](const Entry& entry) { return entry.stamp < stamp; });
}

} // namespace ringmaster
