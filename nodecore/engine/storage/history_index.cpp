// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/history_index.h"

#include "nodecore/engine/storage/checked_bytes.h"
#include "nodecore/engine/storage/version_history.h"

#include <QCryptographicHash>

namespace ringmaster {

namespace {

constexpr quint8 indexFormat = 2; // a version's entry begins with 1
constexpr quint8 trustedIndexFormat = 3;
constexpr qsizetype prefixBytes = 16;
constexpr qsizetype entryNameBytes = prefixBytes + sizeof(quint64);

} // namespace

Result<HistoryIndex> HistoryIndex::of(StoreReader& store, const Key& key)
{
    HistoryIndex index(QCryptographicHash::hash(key.bytes(), QCryptographicHash::Md5));
    const Result<std::optional<QByteArray>> stored = store.side(SideTable::History, index.m_prefix);
    if (!stored)
        return std::unexpected(stored.error());
    if (*stored && index.decode(**stored) && (index.m_isTrusted || index.matches(store)))
        return index;
    return index.readEntries(store).transform([&index] { return std::move(index); });
}

QByteArray HistoryIndex::nameFor(const SideEntry& entry)
{
    return entry.name.left(prefixBytes);
}

QByteArray HistoryIndex::nameOf(quint64 number) const
{
    ByteWriter to(entryNameBytes);
    to.raw(m_prefix);
    to.u64(number);
    return to.take();
}

std::vector<QByteArray> HistoryIndex::names() const
{
    std::vector<QByteArray> names;
    names.reserve(m_items.size());
    for (const Item& item : m_items)
        names.push_back(nameOf(item.number));
    return names;
}

QByteArray HistoryIndex::encoded(bool isTrusted) const
{
    ByteWriter to(16 + 4 * std::ssize(m_items));
    to.u8(isTrusted ? trustedIndexFormat : indexFormat);
    for (quint64 previous = 0; const Item& item : m_items) {
        to.varint(item.number - std::exchange(previous, item.number));
        to.varint(item.bytes);
    }
    return withChecksum(m_prefix, to);
}

bool HistoryIndex::decode(QByteArrayView bytes)
{
    ByteReader from = checkedReader(m_prefix, bytes);
    const quint8 format = from.u8();
    m_isTrusted = format == trustedIndexFormat;
    if (format != indexFormat && !m_isTrusted)
        return false;
    m_items.reserve(HistoryLimits::mostVersions + 1);
    for (quint64 number = 0; from.remaining() > 0 && !from.failed();) {
        number += from.varint();
        m_items.push_back({number, from.varint()});
    }
    return from.finished();
}

// A write to a full history needs both entries anyway: it removes the first, and adds the second.
bool HistoryIndex::matches(StoreReader& store) const
{
    if (m_items.empty())
        return false;
    const auto first = store.side(SideTable::History, nameOf(m_items.front().number));
    const auto following = store.side(SideTable::History, nameOf(nextNumber()));
    return first && first->has_value() && following && !following->has_value();
}

// One entry at a time, because the entries of the following keys may be large.
Result<void> HistoryIndex::readEntries(StoreReader& store)
{
    m_items.clear();
    for (QByteArray name = m_prefix; std::ssize(m_items) < HistoryLimits::mostVersions;) {
        const Result<std::vector<SideEntry>> next = store.sideScan(SideTable::History, name, 1);
        if (!next)
            return std::unexpected(next.error());
        name = next->empty() ? QByteArray() : next->front().name;
        if (!name.startsWith(m_prefix) || name.size() != entryNameBytes)
            break;
        m_items.push_back({ByteReader(QByteArrayView(name).sliced(prefixBytes)).u64(),
                           static_cast<quint64>(next->front().bytes.size())});
    }
    return {};
}

size_t HistoryIndex::countBeyond(const HistoryLimits& limits) const
{
    size_t beyond = m_items.size();
    quint64 bytes = 0;
    for (int kept = 0; beyond > 0 && kept < limits.versions; ++kept, --beyond) {
        bytes += m_items[beyond - 1].bytes;
        if (std::cmp_greater(bytes, limits.bytes))
            break;
    }
    return beyond;
}

Result<void> HistoryIndex::append(Store& store, WriteBatch& batch, std::vector<QByteArray> entries,
                                  const HistoryLimits& limits) &&
{
    const size_t held = m_items.size();
    for (const QByteArray& entry : entries)
        m_items.push_back({nextNumber(), static_cast<quint64>(entry.size())});
    const size_t beyond = countBeyond(limits);
    const bool isBlind = store.writesBlindly(SideTable::History);
    // Any other store would refuse the whole batch for an entry that it cannot read.
    for (size_t i = 0; !isBlind && i < std::min(beyond, held); ++i) {
        if (const auto entry = store.side(SideTable::History, nameOf(m_items[i].number)); !entry)
            return std::unexpected(entry.error());
    }
    for (size_t i = 0; i < std::min(beyond, held); ++i)
        batch.remove(SideTable::History, nameOf(m_items[i].number));
    for (size_t i = std::max(beyond, held); i < m_items.size(); ++i) {
        batch.put(SideTable::History, nameOf(m_items[i].number), std::move(entries[i - held]));
        batch.side.back().isSeldomRead = true;
    }
    m_items.erase(m_items.begin(), m_items.begin() + static_cast<ptrdiff_t>(beyond));
    if (m_items.empty())
        batch.remove(SideTable::History, m_prefix);
    else
        batch.put(SideTable::History, m_prefix, encoded(isBlind));
    return {};
}

} // namespace ringmaster
