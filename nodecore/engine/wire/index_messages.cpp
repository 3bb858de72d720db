// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/wire/index_messages.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/wire/fields.h"
#include "nodecore/engine/wire/message_codecs.h"

namespace ringmaster::wire {

quint64 subjectOf(const NamesRequest& request)
{
    return checksumOf(request.keys.end.value_or(QByteArray()),
                      checksumOf(request.keys.start, static_cast<quint64>(request.order)));
}

void writeDeclarations(ByteWriter& to, const std::vector<IndexDeclaration>& declarations)
{
    writeList(to, declarations, [&to](const IndexDeclaration& each) {
        to.bytes(each.prefix);
        to.varint(each.stamp);
        to.u8(each.isIndexed ? 1 : 0);
    });
}

std::vector<IndexDeclaration> readDeclarations(ByteReader& from)
{
    return readList<IndexDeclaration>(from, 3, maxIndexDeclarations, [](ByteReader& one) {
        return IndexDeclaration{one.bytes(maxIndexPrefixBytes), one.varint(), readFlag(one)};
    });
}

void writePrefixes(ByteWriter& to, const QByteArrayList& prefixes)
{
    to.varint(static_cast<quint64>(prefixes.size()));
    for (const QByteArray& prefix : prefixes)
        to.bytes(prefix);
}

QByteArrayList readPrefixes(ByteReader& from)
{
    QByteArrayList prefixes;
    for (quint64 left = from.count(1, maxIndexDeclarations); left > 0; --left)
        prefixes.append(from.bytes(maxIndexPrefixBytes));
    return prefixes;
}

void write(ByteWriter& to, const NamesRequest& m)
{
    writeRequestId(to, m.id);
    to.u64(m.rings);
    to.bytes(m.keys.start);
    to.u8(m.keys.end ? 1 : 0);
    if (m.keys.end)
        to.bytes(*m.keys.end);
    to.u8(static_cast<quint8>(m.order));
    to.u16(m.limit);
    to.u32(m.budget.ms);
    to.u64(m.budget.sentAtMs);
}

NamesRequest read(ByteReader& from, std::in_place_type_t<NamesRequest>)
{
    NamesRequest m{
        .id = readRequestId(from), .rings = from.u64(), .keys = {.start = from.bytes(Key::maxBytes + 1)}};
    if (readFlag(from))
        m.keys.end = from.bytes(Key::maxBytes + 1);
    m.order = readUpTo(from, KeyOrder::Descending);
    m.limit = from.u16();
    m.budget = {from.u32(), from.u64()};
    if (m.keys.isEmpty() || m.limit == 0 || m.limit > maxNames)
        from.fail();
    return m;
}

void write(ByteWriter& to, const NamesReply& m)
{
    writeReplyTo(to, m.to);
    writeList(to, m.names, [&to](const Key& key) { writeKey(to, key); });
    writeOptionalKey(to, m.upTo);
    writeError(to, m.error);
    to.u8(m.provenSlots ? 1 : 0);
    if (m.provenSlots) {
        writeList(to, *m.provenSlots, [&to](SlotRange range) {
            to.u16(range.first.value);
            to.u16(range.last.value);
        });
    }
    to.u64(m.view);
    writeList(to, m.copies, [&to](const QByteArray& set) { to.bytes(set); });
}

NamesReply read(ByteReader& from, std::in_place_type_t<NamesReply>)
{
    NamesReply m{.to = readReplyTo(from),
                 .names = readList<Key>(from, 2, maxNames, readKey),
                 .upTo = readOptionalKey(from),
                 .error = readError(from)};
    if (readFlag(from))
        m.provenSlots = readList<SlotRange>(from, 4, slotCount, [](ByteReader& one) {
            return SlotRange{Slot{one.u16()}, Slot{one.u16()}};
        });
    m.view = from.u64();
    m.copies = readList<QByteArray>(from, 1, m.names.size(),
                                    [](ByteReader& one) { return one.bytes(maxCopyBytes); });
    return m;
}

void write(ByteWriter& to, const IndexState& m)
{
    writeDeclarations(to, m.catalog);
    writePrefixes(to, m.complete);
    to.u8(m.percent);
}

IndexState read(ByteReader& from, std::in_place_type_t<IndexState>)
{
    return {.catalog = readDeclarations(from),
            .complete = readPrefixes(from),
            .percent = readUpTo(from, quint8{100})};
}

} // namespace ringmaster::wire
