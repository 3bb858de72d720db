// SPDX-License-Identifier: GPL-3.0-or-later
// Metadata of a version, stored beside its value: for example expiry and type, or fields that later programs
// add.
//
// The metadata is a block of fields: (varint tag, varint length, bytes)..., with strictly ascending tags. The
// version's checksum covers the block, and the block is stored, merged and sent with the version. Programs
// keep fields with unknown tags. Without fields the block is empty and takes no space.
//
// A tag never changes its meaning. Define new ones in metadata_tag.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace ringmaster {

namespace metadata_tag {
inline constexpr quint64 seen = 1;          // what the version's writer had seen; see seen.h
inline constexpr quint64 ttl = 2;           // how long the value lives; see expiry.h
inline constexpr quint64 expired = 3;       // the tombstone replaces expired values; see expiry.h
inline constexpr quint64 lineage = 4;       // the latest decided writes; see strict/lineage.h
inline constexpr quint64 contentType = 5;   // of the value, as its writer has named it
inline constexpr quint64 crdtLabel = 6;     // the value is a state; see crdt/marks.h
inline constexpr quint64 crdtRemains = 7;   // the states that a tombstone or a plain value has replaced
inline constexpr quint64 unknownExpiry = 8; // see crdt/unknown_expiry.h
inline constexpr quint64 stamp = 9;         // the version is an overwrite; see hybrid_clock.h
inline constexpr quint64 heir = 10;         // the version has kept the expiry of earlier ones; see heir.h
} // namespace metadata_tag

// Returns the bytes of the field, which point into the block; nothing if there is no such field.
std::optional<QByteArrayView> metadataField(QByteArrayView block, quint64 tag);

// Returns the block with this field added or replaced.
QByteArray withMetadataField(QByteArrayView block, quint64 tag, QByteArrayView bytes);
QByteArray withoutMetadataField(QByteArrayView block, quint64 tag);

// Returns true if the bytes are a valid block. They may come from anybody.
bool isMetadata(QByteArrayView bytes);

inline constexpr qsizetype maxContentTypeBytes = 128;
// True if the text can stand in a header field.
bool isContentType(QByteArrayView text);
// An empty type is none.
QByteArray withContentType(const QByteArray& block, QByteArrayView type);
QByteArray contentTypeIn(QByteArrayView block);

} // namespace ringmaster
