// SPDX-License-Identifier: GPL-3.0-or-later
// The encoding of a sibling set, on disk and between nodes. Format 2:
//
//   set    = head, check, body...
//   head   = FF FF 42, flags (1 byte), varint number of entries, entry...    by actor, strictly ascending
//   entry  = actor (8 bytes), varint counter, time minted, varint number of values, value...
//   value  = age, kind (1 byte), varint length of the metadata, if a value: varint length of it,
//            its checksum (8 bytes), if renewed: renewal     newest first
//   renewal = varint stamp, age of the TTL's beginning, varint milliseconds of the TTL
//   check  = checksum of the head (8 bytes)
//   flags  = 1 if the set is incomplete, otherwise 0
//   body   = metadata, the value's bytes                     of each value, in the order of the head
//   time   = zigzag varint of milliseconds since 1970
//   age    = zigzag varint of (entry's minted - value's written): 0, one byte, in a newest value
//   kind   = 0 for a value, 1 for a tombstone, 2 for a renewed value (from peer protocol 13 on)
//
// Metadata is a block of tagged fields (metadata.h), so new fields need no new format.
//
// Format 1 is read but never written. It has no marker, no metadata and no checksums, and each value's bytes
// (varint length, bytes) follow its kind. In format 1 the marker of format 2 would be a number of entries
// above maxActors, even with any single bit changed. So damage cannot turn one format into the other.
//
// Varints have their shortest form, so each set has exactly one encoding in each format.
#include "nodecore/base/mutant.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/clock_digest.h"
#include "nodecore/engine/version/crdt/layout.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/quick_hash.h"
#include "nodecore/engine/version/sibling_set_codec.h"
#include "nodecore/engine/version/sole_value.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QtEndian>

#include <limits>

namespace ringmaster {

codec::EntryHead codec::readEntryHead(ByteReader& from, quint64& siblingsLeft, qsizetype leastBytesEach)
{
    codec::EntryHead entry;
    entry.actor.value = from.u64();
    entry.counter = from.varint();
    entry.minted = codec::laterBy(from.varint(), {});
    entry.values = from.count(leastBytesEach, siblingsLeft);
    if (entry.counter == 0 || entry.counter > SiblingSet::maxCounter || entry.values > entry.counter)
        from.fail();
    if (!from.failed())
        siblingsLeft -= entry.values;
    return entry;
}

quint64 codec::checksumOfKey(const Key& key)
{
    return checksumOf(QByteArrayView(key.bytes()));
}

// The length of the metadata distinguishes (metadata "a", value "b") from (metadata "ab", value "").
quint64 codec::checksumOfVersion(quint64 ofKey, const codec::VersionView& version)
{
    char fields[8 + 8 + 8 + 1 + 4];
    qToBigEndian(version.dot.actor.value, fields);
    qToBigEndian(version.dot.counter, fields + 8);
    qToBigEndian(version.written.msSinceEpoch, fields + 16);
    fields[24] = static_cast<char>(version.tombstone ? codec::KindTombstone : codec::KindValue);
    qToBigEndian(static_cast<quint32>(version.metadata.size()), fields + 25);
    quint64 checksum = checksumOf(QByteArrayView(fields, sizeof fields), ofKey);
    if (!version.metadata.isEmpty())
        checksum = checksumOf(version.metadata, checksum);
    return checksumOf(version.value, checksum);
}

namespace {

constexpr QByteArrayView marker("\xff\xff\x42", 3);
constexpr qsizetype checkBytes = 8;
constexpr qsizetype leastValueBytes = 1 + 1 + 1 + checkBytes;

enum Flags : quint8 { FlagIncomplete = 1 };

// The description of a value in the head.
struct ValueHead {
    Dot dot;
    WallTime written;
    bool tombstone = false;
    qsizetype metadataBytes = 0;
    qsizetype valueBytes = 0;
    quint64 checksum = 0;
    Renewal renewal;
};

qsizetype readLength(ByteReader& from, qsizetype most)
{
    const quint64 length = from.varint();
    if (length <= static_cast<quint64>(most))
        return static_cast<qsizetype>(length);
    from.fail();
    return 0;
}

ValueHead readValueHead(ByteReader& from, const codec::EntryHead& entry, quint64 index)
{
    ValueHead value;
    value.dot = Dot{entry.actor, entry.counter - index};
    value.written = codec::earlierBy(from.varint(), entry.minted);
    const quint8 kind = from.u8();
    if (kind > codec::KindRenewedValue)
        from.fail();
    value.tombstone = kind == codec::KindTombstone;
    value.metadataBytes = readLength(from, SiblingSet::maxMetadataBytes);
    if (!value.tombstone)
        value.valueBytes = readLength(from, SiblingSet::maxValueBytes);
    value.checksum = from.u64();
    if (kind == codec::KindRenewedValue) {
        value.renewal = {.stamp = from.varint(),
                         .at = codec::earlierBy(from.varint(), entry.minted),
                         .ttl = Ttl(readLength(from, Ttl(maxTtl).count()))};
        if (value.renewal.stamp == 0)
            from.fail();
    }
    return value;
}

// Visits a head of format 2 after its marker, and returns its flags. Stops when a visitor fails the reader.
template <class OnEntry, class OnValue>
quint8 walkHead(ByteReader& from, OnEntry onEntry, OnValue onValue)
{
    const quint8 flags = from.u8();
    if (flags > FlagIncomplete)
        from.fail();
    const quint64 entries = from.count(codec::leastEntryBytes, SiblingSet::maxActors);
    quint64 siblingsLeft = SiblingSet::maxSiblings;
    std::optional<ActorId> last;
    for (quint64 i = 0; i < entries && !from.failed(); ++i) {
        const codec::EntryHead entry = codec::readEntryHead(from, siblingsLeft, leastValueBytes);
        if (last && entry.actor <= *last)
            from.fail();
        if (from.failed())
            break;
        last = entry.actor;
        onEntry(entry);
        for (quint64 j = 0; j < entry.values && !from.failed(); ++j)
            onValue(readValueHead(from, entry, j));
    }
    return flags;
}

// The two parts of an encoded set. Nothing if encode() did not write the head, or if the head gives another
// length for the body.
struct Parts {
    QByteArrayView head; // without the marker
    QByteArrayView body;
    size_t entries = 0;
    quint8 flags = 0;
};
// onValue sees the head before it is verified.
template <class OnValue>
std::optional<Parts> partsOf(QByteArrayView bytes, OnValue onValue)
{
    ByteReader from(bytes.sliced(marker.size()));
    quint64 bodyBytes = 0;
    size_t entries = 0;
    const quint8 flags = walkHead(
        from, [&entries](const codec::EntryHead&) { ++entries; },
        [&](const ValueHead& value) {
            onValue(value);
            bodyBytes += static_cast<quint64>(value.metadataBytes + value.valueBytes);
        });
    const qsizetype headBytes = bytes.size() - from.remaining();
    const quint64 check = from.u64();
    if (from.failed() || static_cast<quint64>(from.remaining()) != bodyBytes ||
        check != checksumOf(bytes.first(headBytes)))
        return std::nullopt;
    return Parts{.head = bytes.first(headBytes).sliced(marker.size()),
                 .body = bytes.last(from.remaining()),
                 .entries = entries,
                 .flags = flags};
}

std::optional<Parts> partsOf(QByteArrayView bytes)
{
    return partsOf(bytes, [](const ValueHead&) {});
}

// Returns nothing unless the set is complete and has one version, which is a value.
std::optional<Parts> partsOfSoleValue(QByteArrayView bytes, ValueHead& head)
{
    if (!bytes.startsWith(marker))
        return std::nullopt;
    size_t versions = 0;
    const std::optional<Parts> parts = partsOf(bytes, [&](const ValueHead& value) {
        head = value;
        ++versions;
    });
    return parts && parts->flags == 0 && versions == 1 && !head.tombstone ? parts : std::nullopt;
}

// Asks about each version's head, metadata and value, without verifying the last two. Returns false for the
// previous format, and for a damaged head.
template <class IsWanted>
bool hasVersion(QByteArrayView bytes, IsWanted isWanted)
{
    const std::optional<Parts> parts = bytes.startsWith(marker) ? partsOf(bytes) : std::nullopt;
    if (!parts)
        return false;
    bool found = false;
    QByteArrayView body = parts->body;
    ByteReader from(parts->head);
    walkHead(
        from, [](const codec::EntryHead&) {},
        [&](const ValueHead& value) {
            found = found || isWanted(value, body.first(value.metadataBytes),
                                      body.sliced(value.metadataBytes, value.valueBytes));
            body = body.sliced(value.metadataBytes + value.valueBytes);
        });
    return found;
}

// Reads the values from the body one after another.
class Body {
public:
    Body(const Key& key, QByteArrayView whole)
        : m_ofKey(codec::checksumOfKey(key))
        , m_rest(whole)
    {}
    void take(const ValueHead& value)
    {
        metadata = m_rest.first(value.metadataBytes);
        bytes = m_rest.sliced(value.metadataBytes, value.valueBytes);
        m_rest = m_rest.sliced(value.metadataBytes + value.valueBytes);
        const quint64 checksum =
            codec::checksumOfVersion(m_ofKey, {value.dot, value.written, value.tombstone, metadata, bytes});
        isSound = checksum == value.checksum || isMutant(Mutant::BelieveDamagedVersions);
    }
    QByteArrayView metadata;
    QByteArrayView bytes;
    bool isSound = false;

private:
    quint64 m_ofKey;
    QByteArrayView m_rest;
};

Error damage(QByteArrayView bytes)
{
    return {ErrorCode::Damaged, QStringLiteral("The stored versions of a key (%1 bytes) are damaged. This "
                                               "copy is not used; those of other replicas are.")
                                    .arg(bytes.size())};
}

} // namespace

quint64 checksumOf(const Key& key, const Sibling& sibling)
{
    return codec::checksumOfVersion(
        codec::checksumOfKey(key),
        {sibling.dot, sibling.written, sibling.tombstone, sibling.metadata, sibling.value});
}

void SiblingSet::Codec::encodeHead(const SiblingSet& set, ByteWriter& to)
{
    to.raw(marker);
    to.u8(set.m_isIncomplete ? FlagIncomplete : 0);
    to.varint(set.m_entries.size());
    for (const Entry& entry : set.m_entries) {
        to.u64(entry.actor.value);
        to.varint(entry.counter);
        to.varint(codec::difference(entry.minted, {}));
        to.varint(entry.values.size());
        for (const Stored& stored : entry.values) {
            to.varint(codec::difference(entry.minted, stored.written));
            const Renewal& renewal = stored.renewal;
            const codec::Kind kindOfValue = renewal.stamp != 0 ? codec::KindRenewedValue : codec::KindValue;
            to.u8(stored.tombstone ? codec::KindTombstone : kindOfValue);
            to.varint(static_cast<quint64>(stored.metadata.size()));
            if (!stored.tombstone)
                to.varint(static_cast<quint64>(stored.value.size()));
            to.u64(stored.checksum);
            if (renewal.stamp == 0)
                continue;
            to.varint(renewal.stamp);
            to.varint(codec::difference(entry.minted, renewal.at));
            to.varint(static_cast<quint64>(renewal.ttl.count()));
        }
    }
}

void SiblingSet::Codec::encodeBody(const SiblingSet& set, ByteWriter& to)
{
    for (const Entry& entry : set.m_entries) {
        for (const Stored& stored : entry.values) {
            to.raw(stored.metadata);
            to.raw(stored.value);
        }
    }
}

void SiblingSet::encode(ByteWriter& to) const
{
    const qsizetype begin = to.size();
    Codec::encodeHead(*this, to);
    to.u64(checksumOf(QByteArrayView(to.result()).sliced(begin)));
    Codec::encodeBody(*this, to);
}

QByteArray SiblingSet::encoded() const
{
    constexpr qsizetype mostEntryHead = 8 + 10 + 10 + 5;
    constexpr qsizetype mostValueHead = 10 + 1 + 5 + 5 + checkBytes;
    qsizetype size = marker.size() + 1 + 5 + checkBytes;
    for (const Entry& entry : m_entries) {
        size += mostEntryHead;
        for (const Stored& stored : entry.values)
            size += mostValueHead + stored.metadata.size() + stored.value.size();
    }
    ByteWriter to(size);
    encode(to);
    return to.take();
}

std::optional<SiblingSet> SiblingSet::Codec::read(const Key& key, QByteArrayView bytes)
{
    const std::optional<Parts> parts = partsOf(bytes);
    if (!parts)
        return std::nullopt;
    SiblingSet set;
    set.m_entries.reserve(parts->entries);
    Body body(key, parts->body);
    ByteReader from(parts->head);
    const quint8 flags = walkHead(
        from,
        [&set](const codec::EntryHead& head) {
            Entry& entry = set.m_entries.emplace_back(Entry{head.actor, head.counter, head.minted, {}});
            entry.values.reserve(head.values);
        },
        [&](const ValueHead& head) {
            body.take(head);
            set.m_entries.back().values.push_back({.written = head.written,
                                                   .tombstone = head.tombstone,
                                                   .damaged = !body.isSound || !isMetadata(body.metadata),
                                                   .checksum = head.checksum,
                                                   .value = body.bytes.toByteArray(),
                                                   .metadata = body.metadata.toByteArray(),
                                                   .renewal = head.renewal});
        });
    set.m_isIncomplete = flags == FlagIncomplete;
    return set;
}

bool SiblingSet::hasChecksums(QByteArrayView bytes)
{
    return bytes.startsWith(marker);
}

bool SiblingSet::hasValue(QByteArrayView bytes)
{
    return hasVersion(bytes,
                      [](const ValueHead& head, QByteArrayView, QByteArrayView) { return !head.tombstone; });
}

bool SiblingSet::hasExpiry(QByteArrayView bytes)
{
    return hasVersion(bytes, [](const ValueHead& head, QByteArrayView metadata, QByteArrayView) {
        return head.renewal.stamp != 0 || isAboutExpiry(metadata);
    });
}

bool hasQuickHash(QByteArrayView encodedSet)
{
    return hasVersion(encodedSet, [](const ValueHead& head, QByteArrayView metadata, QByteArrayView value) {
        return head.renewal.stamp != 0 || isMajorityActor(head.dot.actor) ||
               (crdt::layoutOf(value) == crdt::Layout::Counters && crdt::labelIn(metadata));
    });
}

quint64 readDigestOf(QByteArrayView encodedSet)
{
    const std::optional<Parts> parts =
        SiblingSet::hasChecksums(encodedSet) ? partsOf(encodedSet) : std::nullopt;
    return checksumOf(parts ? parts->head : encodedSet);
}

Result<SiblingSet> SiblingSet::decodeForRepair(const Key& key, QByteArrayView bytes)
{
    std::optional<SiblingSet> set =
        bytes.startsWith(marker) ? Codec::read(key, bytes) : Codec::readOld(key, bytes);
    if (!set)
        return std::unexpected(damage(bytes));
    return std::move(*set);
}

Result<SiblingSet> SiblingSet::decode(const Key& key, QByteArrayView bytes)
{
    Result<SiblingSet> set = decodeForRepair(key, bytes);
    if (set && !set->isSound())
        return std::unexpected(damage(bytes));
    return set;
}

Soundness SiblingSet::verify(const Key& key, QByteArrayView bytes)
{
    if (!bytes.startsWith(marker))
        return Codec::readOld(key, bytes) ? Soundness::Unchecked : Soundness::Damaged;
    const std::optional<Parts> parts = partsOf(bytes);
    if (!parts)
        return Soundness::Damaged;
    bool isSound = true;
    Body body(key, parts->body);
    ByteReader from(parts->head);
    const quint8 flags = walkHead(
        from, [](const codec::EntryHead&) {},
        [&](const ValueHead& value) {
            body.take(value);
            isSound = isSound && body.isSound && isMetadata(body.metadata);
        });
    if (!isSound)
        return Soundness::DamagedVersion;
    return flags == FlagIncomplete ? Soundness::Incomplete : Soundness::Sound;
}

std::optional<WallTime> soleValueUntil(QByteArrayView encoded)
{
    ValueHead head;
    const std::optional<Parts> parts = partsOfSoleValue(encoded, head);
    if (!parts)
        return std::nullopt;
    return expiryOf(head.written, parts->body.first(head.metadataBytes), head.renewal)
        .value_or(WallTime{std::numeric_limits<qint64>::max()});
}

bool isLastingValue(QByteArrayView encoded)
{
    return soleValueUntil(encoded) == WallTime{std::numeric_limits<qint64>::max()} &&
           hasVersion(encoded, [](const ValueHead&, QByteArrayView metadata, QByteArrayView) {
               return !hasExpiredMark(metadata) && !crdt::labelIn(metadata);
           });
}

std::optional<SoleValue> soleValueIn(const Key& key, QByteArrayView encoded)
{
    ValueHead last;
    const std::optional<Parts> parts = partsOfSoleValue(encoded, last);
    if (!parts)
        return std::nullopt;
    Body body(key, parts->body);
    body.take(last);
    if (!body.isSound || !isMetadata(body.metadata) || hasExpiredMark(body.metadata) ||
        crdt::labelIn(body.metadata))
        return std::nullopt;
    return SoleValue{last.dot, body.bytes, parts->entries > 1,
                     expiryOf(last.written, body.metadata, last.renewal)};
}

std::optional<quint64> clockDigestOf(QByteArrayView encodedSet, ActorId coordinator)
{
    quint64 digest = checksumOf({}, coordinator.value);
    if (encodedSet.isEmpty())
        return digest;
    const std::optional<Parts> parts =
        SiblingSet::hasChecksums(encodedSet) ? partsOf(encodedSet) : std::nullopt;
    if (!parts || parts->flags != 0)
        return std::nullopt;
    const auto add = [&](const codec::EntryHead& entry) {
        if (entry.actor != coordinator && entry.actor != crdt::markActor)
            digest = checksumOf({}, checksumOf({}, digest + entry.actor.value) + entry.counter);
    };
    ByteReader from(parts->head);
    walkHead(from, add, [](const ValueHead&) {});
    return digest;
}

quint64 SiblingSet::counterIn(QByteArrayView bytes, ActorId first, ActorId last)
{
    if (!bytes.startsWith(marker))
        return 0;
    quint64 counter = 0;
    const auto count = [&](const codec::EntryHead& entry) {
        if (first <= entry.actor && entry.actor <= last)
            counter = std::max(counter, entry.counter);
    };
    ByteReader from(bytes.sliced(marker.size()));
    walkHead(from, count, [](const ValueHead&) {});
    return counter;
}

std::vector<Dot> SiblingSet::dotsIn(QByteArrayView bytes, size_t most)
{
    if (!bytes.startsWith(marker))
        return Codec::dotsInOld(bytes, most);
    std::vector<Dot> dots;
    ByteReader from(bytes.sliced(marker.size()));
    walkHead(
        from, [](const codec::EntryHead&) {},
        [&](const ValueHead& value) {
            if (!from.failed() && dots.size() < most)
                dots.push_back(value.dot);
            else
                from.fail();
        });
    return dots;
}

} // namespace ringmaster
