// SPDX-License-Identifier: GPL-3.0-or-later
// The messages of index/README.md.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/key.h"
#include "nodecore/base/key_interval.h"
#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/wire/budget.h"
#include "nodecore/engine/wire/request_id.h"

#include <optional>
#include <vector>

namespace ringmaster::wire {

inline constexpr int maxNames = 1024;
inline constexpr qsizetype maxCopyBytes = 512; // of a sibling set in a row of the index
// Stands for the copy of a larger set that has one version: a plain value without an expiry.
inline constexpr QByteArrayView lastingValueMark = "v";
inline constexpr qsizetype maxIndexPrefixBytes = 255;
inline constexpr size_t maxIndexDeclarations = 256;

// "Which keys of this interval may have a value on your node?"
struct NamesRequest {
    RequestId id;
    quint64 rings = 0; // RingView::digest() of the sender
    KeyInterval keys;  // not empty; a bound is at most one byte longer than a key
    KeyOrder order = KeyOrder::Ascending;
    quint16 limit = 1; // at most maxNames
    Budget budget = {};
    friend bool operator==(const NamesRequest&, const NamesRequest&) = default;
};
struct NamesReply {
    ReplyTo to;
    std::vector<Key> names = {};  // in the request's order
    std::optional<Key> upTo = {}; // the list ends with this key; nothing: with the interval
    // Why the list proves no absence. It still has the keys of hints and votes.
    std::optional<Error> error = {};
    // Where the list proves absence, ascending and apart. Nothing: in all slots of which the request's rings
    // make the sender a replica.
    std::optional<std::vector<SlotRange>> provenSlots = {};
    quint64 view = 0; // in which the sender votes on strict keys; 0: in none
    // For the names, in their order: the set that the sender would give to a read, its mark, or no bytes.
    std::vector<QByteArray> copies = {};
    friend bool operator==(const NamesReply&, const NamesReply&) = default;
};
quint64 subjectOf(const NamesRequest& request);

// The latest word on one prefix; see index/index_catalog.h.
struct IndexDeclaration {
    QByteArray prefix;
    quint64 stamp = 0;
    bool isIndexed = true;
    friend bool operator==(const IndexDeclaration&, const IndexDeclaration&) = default;
};

// The cluster's indexes as the sender knows them, and how far the sender has built its own.
struct IndexState {
    std::vector<IndexDeclaration> catalog;
    QByteArrayList complete;
    quint8 percent = 0; // of the other prefixes
    friend bool operator==(const IndexState&, const IndexState&) = default;
};

// These fields are also stored.
void writeDeclarations(ByteWriter& to, const std::vector<IndexDeclaration>& declarations);
std::vector<IndexDeclaration> readDeclarations(ByteReader& from);
void writePrefixes(ByteWriter& to, const QByteArrayList& prefixes);
QByteArrayList readPrefixes(ByteReader& from);

} // namespace ringmaster::wire
