// SPDX-License-Identifier: GPL-3.0-or-later
// The context of a read as a client carries it: an opaque, URL-safe word, sealed by the cluster.
//
// Only nodes can create tokens. The seal (cluster_secrets.h) covers the context and the whole key, because
// the dots of one key have no meaning for another. A forged context could contain dots that were never minted
// and that nothing could supersede. Programs outside the engine must not interpret a token; its layout is
// described in the source file.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/version/cluster_secrets.h"
#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

// Maximum length of a token: mostContextEntries (read_view.h) entries with the largest numbers.
inline constexpr qsizetype maxContextTokenBytes = 36 * 1024;

// The contents of a token.
struct ClientContext {
    VersionVector seen;
    // When the first of the values expires that the client was shown. `seen` cannot tell: it covers a value
    // before and after the value's expiry.
    std::optional<WallTime> expiry = {};
};

// Returns a token of at most maxContextTokenBytes characters of [A-Za-z0-9_-]. The empty context has the
// empty token. So does any context if there is no secret; a write without context replaces nothing. REQUIRES:
// at most mostContextEntries entries, as in the contexts of readView() and contextOf().
QByteArray encodeContextToken(const VersionVector& context, const Key& key, const ClusterSecrets& secrets,
                              std::optional<WallTime> expiry = {});

// Makes the tokens for the answers of one node.
struct TokenIssuer {
    const ClusterSecrets& secrets;

    // shown: the set from which the answer is made.
    QByteArray tokenOf(const VersionVector& context, const SiblingSet& shown, const Key& key) const;
};

// The empty token is the empty context. Returns Malformed if the token was altered, belongs to another key or
// cluster, or was made by a version without seals; Newer if a later version has made it.
[[nodiscard]] Result<ClientContext> decodeClientContext(QByteArrayView token, const Key& key,
                                                        const ClusterSecrets& secrets);
// The same for a write without the condition that the key is unchanged, which needs no expiry.
[[nodiscard]] Result<VersionVector> decodeContextToken(QByteArrayView token, const Key& key,
                                                       const ClusterSecrets& secrets);

} // namespace ringmaster
