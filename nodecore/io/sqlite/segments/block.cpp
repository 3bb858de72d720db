// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/segments/block.h"

#include "nodecore/base/key.h"
#include "nodecore/io/sqlite/segments/seal.h"

#include <algorithm>
#include <array>

namespace ringmaster::segments {

namespace {

constexpr quint8 presentFlag = 1;
constexpr quint8 liveFlag = 2;
constexpr quint8 largeFlag = 4;
constexpr quint8 packedFlag = 8;
constexpr quint8 patchedEntryFlag = 16;
constexpr quint8 borrowsFlag = 32;
constexpr quint8 soleFlag = 64;

} // namespace

Entry Entry::of(Place place, const Value& value)
{
    return {.place = place,
            .present = value.present,
            .live = value.live,
            .size = value.bytes.size(),
            .bytes = value.bytes};
}

bool BlockBuilder::hasRoomFor(const Entry& entry) const
{
    constexpr qsizetype mostForNumbers = 24;
    constexpr qsizetype moreForLarge = 16;
    constexpr qsizetype mostUnused = 256;
    static_assert(sealBytes + mostForNumbers + moreForLarge + maxNameBytes + maxInlineBytes <= maxBytes,
                  "Any entry must fit into an empty block.");
    const qsizetype used = sealBytes + m_directory.size() + m_values.size();
    const qsizetype needed = mostForNumbers + (entry.largeRow != 0 ? moreForLarge : 0) +
                             entry.place.name.size() + entry.bytes.size();
    const bool fillsOnePage = used >= onePageBytes - mostUnused && used <= onePageBytes;
    return used + needed <= (fillsOnePage ? onePageBytes : maxBytes);
}

void BlockBuilder::add(const Entry& entry)
{
    writePlace(m_directory, entry.place);
    m_directory.u8((entry.present ? presentFlag : 0) | (entry.live ? liveFlag : 0) |
                   (entry.largeRow != 0 ? largeFlag : 0) | (entry.isPacked ? packedFlag : 0) |
                   (entry.isPatched() ? patchedEntryFlag : 0) | (entry.borrowsRow ? borrowsFlag : 0) |
                   (entry.soleUntil ? soleFlag : 0));
    m_directory.varint(static_cast<quint64>(entry.size));
    if (entry.largeRow != 0)
        m_directory.varint(entry.largeRow);
    if (entry.isPatched())
        m_directory.varint(static_cast<quint64>(entry.rowSize));
    if (entry.isPatched() || (entry.isPacked && entry.largeRow == 0))
        m_directory.varint(static_cast<quint64>(entry.bytes.size()));
    if (entry.soleUntil)
        m_directory.u64(static_cast<quint64>(entry.soleUntil->msSinceEpoch));
    m_values.raw(entry.bytes);
}

QByteArray BlockBuilder::take(RowId id)
{
    ByteWriter block(maxBytes);
    const QByteArray directory = sealed(m_directory.result(), id);
    block.u16(static_cast<quint16>(directory.size()));
    block.u16(static_cast<quint16>(directory.size()));
    block.raw(directory);
    block.raw(m_values.result());
    *this = {};
    return block.take();
}

std::optional<BlockReader> BlockReader::open(RowId id, QByteArray block)
{
    ByteReader from(block);
    const std::array<qsizetype, 2> lengths{from.u16(), from.u16()};
    const QByteArrayView rest = QByteArrayView(block).last(from.remaining());
    std::optional<QByteArray> directory;
    for (const qsizetype length : lengths) {
        if (!directory && length <= rest.size())
            directory = unsealed(rest.first(length), id);
    }
    if (!directory)
        return std::nullopt;
    BlockReader reader;
    reader.m_block = std::move(block);
    reader.m_directory = std::move(*directory);
    reader.m_entries = ByteReader(reader.m_directory);
    reader.m_values = rest.sliced(sealBytes + reader.m_directory.size());
    return reader;
}

bool BlockReader::read(Entry& entry)
{
    entry.place = readPlace(m_entries);
    const quint8 flags = m_entries.u8();
    const quint64 size = m_entries.varint();
    entry.present = (flags & presentFlag) != 0;
    entry.live = (flags & liveFlag) != 0;
    entry.largeRow = (flags & largeFlag) != 0 ? m_entries.varint() : 0;
    entry.isPacked = (flags & packedFlag) != 0;
    entry.borrowsRow = (flags & borrowsFlag) != 0;
    const bool isPatched = (flags & patchedEntryFlag) != 0;
    const quint64 rowSize = isPatched ? m_entries.varint() : size;
    quint64 inBlock = isPatched ? m_entries.varint() : 0;
    if (entry.largeRow == 0)
        inBlock = entry.isPacked ? m_entries.varint() : size;
    entry.soleUntil.reset();
    if ((flags & soleFlag) != 0)
        entry.soleUntil = WallTime{static_cast<qint64>(m_entries.u64())};
    if (m_entries.failed() || std::max(size, rowSize) > quint64{maxBatchBytes} ||
        inBlock > static_cast<quint64>(m_values.size()))
        return false;
    entry.size = static_cast<qsizetype>(size);
    entry.rowSize = static_cast<qsizetype>(rowSize);
    entry.bytes = m_values.first(static_cast<qsizetype>(inBlock));
    m_values = m_values.sliced(entry.bytes.size());
    return true;
}

} // namespace ringmaster::segments
