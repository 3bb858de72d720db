// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/segment.h"

#include "nodecore/io/sqlite/segments/key_filter.h"
#include "nodecore/io/sqlite/segments/seal.h"

#include <algorithm>

namespace ringmaster::segments {

std::optional<Segment> Segment::decode(RowId id, QByteArrayView index)
{
    Segment segment;
    segment.m_id = id;
    segment.m_index = unsealed(index, id).value_or(QByteArray());
    ByteReader from(segment.m_index);
    segment.m_blocks = from.varint();
    segment.m_bytes = static_cast<qint64>(from.varint());
    segment.m_last = readPlace(from);
    segment.m_filter = from.view(index.size());
    segment.m_fences = from.view(index.size());
    if (!isSlot(segment.m_last.area))
        segment.m_counts = {static_cast<qint64>(from.varint()), static_cast<qint64>(from.varint())};
    if (!from.finished() || isFilter(segment.m_filter) != hasFilters(segment.m_last.area))
        return std::nullopt;
    return segment;
}

RowId Segment::blockOf(Place place) const
{
    RowId block = m_id;
    ByteReader fences(m_fences);
    while (block < lastBlock() && readPlace(fences) <= place && !fences.failed())
        ++block;
    return block;
}

void SegmentBuilder::add(const Entry& entry)
{
    if (!m_block.hasRoomFor(entry))
        endBlock();
    if (m_block.isEmpty())
        writePlace(m_fences, fenceBefore(entry.place));
    m_block.add(entry);
    if (entry.isPacked && entry.largeRow == 0)
        m_bytes += static_cast<quint64>(entry.size - entry.bytes.size());
    if (hasFilters(entry.place.area))
        m_hashes.push_back(filterHashOf(entry.place));
    ++m_counts.entries;
    m_counts.markers += entry.present ? 0 : 1;
    m_lastArea = entry.place.area;
    m_lastName.assign(entry.place.name.data(), static_cast<size_t>(entry.place.name.size()));
}

Place SegmentBuilder::fenceBefore(Place first) const
{
    if (isEmpty() || first.area != m_lastArea)
        return isSlot(first.area) ? Place{first.area} : first;
    const auto* const differs =
        std::mismatch(first.name.begin(), first.name.end(), m_lastName.begin(), m_lastName.end()).first;
    return {first.area, first.name.first(differs - first.name.begin() + 1)};
}

void SegmentBuilder::endBlock()
{
    m_rows.push_back(m_block.take(m_id + m_rows.size()));
    m_bytes += static_cast<quint64>(m_rows.back().size());
}

std::vector<QByteArray> SegmentBuilder::finish()
{
    endBlock();
    ByteWriter index;
    index.varint(m_rows.size() - 1);
    index.varint(m_bytes);
    writePlace(index, {m_lastArea, m_lastName});
    index.bytes(hasFilters(m_lastArea) ? filterOf(m_hashes) : QByteArray());
    index.bytes(m_fences.result());
    if (!isSlot(m_lastArea)) {
        index.varint(static_cast<quint64>(m_counts.entries));
        index.varint(static_cast<quint64>(m_counts.markers));
    }
    m_rows.front() = sealed(index.result(), m_id);
    return std::move(m_rows);
}

} // namespace ringmaster::segments
