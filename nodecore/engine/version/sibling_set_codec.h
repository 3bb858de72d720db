// SPDX-License-Identifier: GPL-3.0-or-later
// Shared parts of the two formats of an encoded sibling set. sibling_set_encoding.cpp describes and writes
// format 2; sibling_set_format1.cpp reads format 1.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

namespace codec {

enum Kind : quint8 { KindValue = 0, KindTombstone = 1, KindRenewedValue = 2 };

inline constexpr qsizetype leastEntryBytes = 8 + 1 + 1 + 1;

// Times are encoded as differences, which wrap around: 0, -1, 1, -2, ... become 0, 1, 2, 3, ...
constexpr quint64 difference(WallTime later, WallTime earlier)
{
    const quint64 ms = static_cast<quint64>(later.msSinceEpoch) - static_cast<quint64>(earlier.msSinceEpoch);
    return (ms << 1) ^ (quint64{0} - (ms >> 63));
}
constexpr WallTime earlierBy(quint64 difference, WallTime later)
{
    const quint64 ms = (difference >> 1) ^ (quint64{0} - (difference & 1));
    return WallTime{static_cast<qint64>(static_cast<quint64>(later.msSinceEpoch) - ms)};
}
constexpr WallTime laterBy(quint64 difference, WallTime earlier)
{
    const quint64 ms = (difference >> 1) ^ (quint64{0} - (difference & 1));
    return WallTime{static_cast<qint64>(static_cast<quint64>(earlier.msSinceEpoch) + ms)};
}

struct EntryHead {
    ActorId actor;
    quint64 counter = 0;
    WallTime minted;
    quint64 values = 0;
};
// Fails the reader if the entry has more than siblingsLeft values; otherwise subtracts them.
EntryHead readEntryHead(ByteReader& from, quint64& siblingsLeft, qsizetype leastBytesEach);

// Everything that a version's checksum covers, except the key.
struct VersionView {
    Dot dot;
    WallTime written;
    bool tombstone = false;
    QByteArrayView metadata;
    QByteArrayView value;
};
quint64 checksumOfKey(const Key& key);
quint64 checksumOfVersion(quint64 ofKey, const VersionView& version);

} // namespace codec

struct SiblingSet::Codec {
    static void encodeHead(const SiblingSet& set, ByteWriter& to);
    static void encodeBody(const SiblingSet& set, ByteWriter& to);
    // Reads format 2 and marks damaged versions. Returns nothing if the head is damaged.
    static std::optional<SiblingSet> read(const Key& key, QByteArrayView bytes);
    // Reads format 1.
    static std::optional<SiblingSet> readOld(const Key& key, QByteArrayView bytes);
    static Entry readOldEntry(quint64 ofKey, ByteReader& from, quint64& siblingsLeft);
    static std::vector<Dot> dotsInOld(QByteArrayView bytes, size_t most);
};

} // namespace ringmaster
