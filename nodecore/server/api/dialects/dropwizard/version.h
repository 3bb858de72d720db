// SPDX-License-Identifier: GPL-3.0-or-later
// The version that a read returns and a write sends back: standard base64 of entries of 16 bytes.
//
// The original's Java client does not keep the text of a version. The client decodes the entries as address
// (4 bytes), time (8) and number (4), sorts them by time, keeps ten, and encodes them again. It may also
// raise a version by adding an entry. So the sealed token of version/context_token.h travels in parts:
//
//   part    = 241 + index, 11 bytes of the token (padded with zeros), number 0
//   summary = 255.0.0.0, checksum of the clients' entries (7), length of the token (1), number of writes (4)
//
// No host has an address that begins with 240 or more, so any other entry is a client's. The key's history
// keeps those as actors that never mint, and a read returns them. The client compares versions by their
// numbers, so a later version compares as newer. A token that does not fit travels in the dense form, which
// does not compare:
//
//   dense   = 240, length of the part (1), index of the part (2), part (12, padded with zeros)
#pragma once

#include "nodecore/engine/version/context_token.h"

namespace ringmaster::dropwizard {

// The token of a context with this many actors fits into ten entries.
inline constexpr size_t maxActorsInVersion = 5;

struct Version {
    VersionVector context; // what the read has returned, and the client's entries, which cover no sibling
    bool isRaised = false; // the client has added an entry
    std::optional<WallTime> expiry = {}; // see ClientContext
};

// True for the few actors that hold clients' entries.
bool isOfClient(const VersionVector::Entry& entry);

// context: covers the siblings that are shown.
QByteArray versionOf(const VersionVector& context, const SiblingSet& siblings, const Key& key,
                     const TokenIssuer& tokens);
// The dense form. The empty token has the empty version.
QByteArray encodeVersion(const QByteArray& contextToken);

// Takes the entries in any order. Fails if the text is no list of entries, or as decodeContextToken() does.
[[nodiscard]] Result<Version> decodeVersion(QByteArrayView text, const Key& key,
                                            const ClusterSecrets& secrets);

} // namespace ringmaster::dropwizard
