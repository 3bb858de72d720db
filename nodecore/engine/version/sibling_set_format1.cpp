// SPDX-License-Identifier: GPL-3.0-or-later
// Reads format 1 of an encoded sibling set (see sibling_set_encoding.cpp). It is never written.
#include "nodecore/engine/version/sibling_set_codec.h"

namespace ringmaster {

namespace {

constexpr qsizetype leastOldValueBytes = 1 + 1;

} // namespace

SiblingSet::Entry SiblingSet::Codec::readOldEntry(quint64 ofKey, ByteReader& from, quint64& siblingsLeft)
{
    const codec::EntryHead head = codec::readEntryHead(from, siblingsLeft, leastOldValueBytes);
    Entry entry{head.actor, head.counter, head.minted, {}};
    if (from.failed())
        return entry;
    entry.values.reserve(head.values);
    for (quint64 i = 0; i < head.values && !from.failed(); ++i) {
        Stored stored;
        stored.written = codec::earlierBy(from.varint(), head.minted);
        const quint8 kind = from.u8();
        stored.tombstone = kind == codec::KindTombstone;
        if (kind == codec::KindValue)
            stored.value = from.bytes(maxValueBytes);
        else if (kind != codec::KindTombstone)
            from.fail();
        const Dot dot{head.actor, head.counter - i};
        stored.checksum =
            codec::checksumOfVersion(ofKey, {dot, stored.written, stored.tombstone, {}, stored.value});
        entry.values.push_back(std::move(stored));
    }
    return entry;
}

std::optional<SiblingSet> SiblingSet::Codec::readOld(const Key& key, QByteArrayView bytes)
{
    ByteReader from(bytes);
    SiblingSet set;
    const quint64 ofKey = codec::checksumOfKey(key);
    const quint64 entries = from.count(codec::leastEntryBytes, maxActors);
    quint64 siblingsLeft = maxSiblings;
    set.m_entries.reserve(entries);
    for (quint64 i = 0; i < entries && !from.failed(); ++i) {
        Entry entry = readOldEntry(ofKey, from, siblingsLeft);
        if (!set.m_entries.empty() && entry.actor <= set.m_entries.back().actor)
            from.fail();
        set.m_entries.push_back(std::move(entry));
    }
    return from.finished() ? std::optional(std::move(set)) : std::nullopt;
}

std::vector<Dot> SiblingSet::Codec::dotsInOld(QByteArrayView bytes, size_t most)
{
    std::vector<Dot> dots;
    ByteReader from(bytes);
    const quint64 entries = from.count(codec::leastEntryBytes, maxActors);
    for (quint64 i = 0; i < entries && !from.failed() && dots.size() < most; ++i) {
        Dot dot{ActorId{from.u64()}, from.varint()};
        from.varint(); // minted
        const quint64 values = from.count(leastOldValueBytes, maxSiblings);
        for (quint64 j = 0; j < values && dots.size() < most; ++j, --dot.counter) {
            from.varint(); // age
            if (from.u8() == codec::KindValue)
                from.view(maxValueBytes);
            if (from.failed())
                break;
            dots.push_back(dot);
        }
    }
    return dots;
}

} // namespace ringmaster
