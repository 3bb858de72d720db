// SPDX-License-Identifier: GPL-3.0-or-later
// The clock that a read returns and an update sends back: base64 of a JSON object,
//
//     {"127.0.0.1:8101": 3, "127.0.0.1:8102": 1, "context": "<sealed context token>"}
//
// with one count for each node's address. Clients of the original looked at the counts. An update uses only
// "context", the token of version/context_token.h: it names exactly the versions of the read, any node
// accepts it, also after a restart, and a client cannot make one up.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/node/node_view.h"
#include "nodecore/engine/version/cluster_secrets.h"
#include "nodecore/engine/version/version_vector.h"

#include <optional>

namespace ringmaster::express {

// An actor that no member has any more is named by its id. REQUIRES: secrets are not empty.
QByteArray encodeClock(const VersionVector& context, const Key& key, const ClusterSecrets& secrets,
                       const MembersView& members);

// Returns true if the text is base64 of a JSON object, whoever has made it.
bool hasClockShape(QByteArrayView text);

// Returns nothing if the clock has no valid context for this key.
std::optional<VersionVector> decodeClock(QByteArrayView clock, const Key& key, const ClusterSecrets& secrets);

} // namespace ringmaster::express
