// SPDX-License-Identifier: GPL-3.0-or-later
// The version that a read returns and a write sends back: standard base64 of entries of 16 bytes.
//
// The original's Java client does not keep the text of a version. The client decodes the entries as address
// (4 bytes), time (8) and number (4), sorts them by time, keeps ten, and encodes them again. It may also
// raise a version by adding an entry. So the sealed token of version/context_token.h travels in parts:
//
//     entry = 240, length of the part (1 byte), index of the part (2), part (12, padded with zeros)
//
// No host has an address that begins with 240, so any other entry comes from the client.
#pragma once

#include "nodecore/engine/version/context_token.h"

namespace ringmaster::dropwizard {

// The token of a context with this many actors fits into ten entries.
inline constexpr size_t maxActorsInVersion = 5;

struct Version {
    VersionVector context;               // what the read has returned; the client's entries add nothing to it
    bool isRaised = false;               // the client has added an entry
    std::optional<WallTime> expiry = {}; // see ClientContext
};

// The empty token has the empty version.
QByteArray encodeVersion(const QByteArray& contextToken);

// Takes the entries in any order. Fails if the text is no list of entries, or as decodeContextToken() does.
[[nodiscard]] Result<Version> decodeVersion(QByteArrayView text, const Key& key,
                                            const ClusterSecrets& secrets);

} // namespace ringmaster::dropwizard
