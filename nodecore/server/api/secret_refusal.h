// SPDX-License-Identifier: GPL-3.0-or-later
// Refuses requests for keys while the node does not know the cluster's secret. Every API with contexts needs
// this.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/version/cluster_secrets.h"

#include <optional>

namespace ringmaster {

// Returns nothing if this node can seal and verify contexts.
inline std::optional<Error> refusedWithoutSecret(const ClusterSecrets& secrets)
{
    if (!secrets.isEmpty())
        return std::nullopt;
    return Error{
        ErrorCode::Unavailable,
        QStringLiteral("This node has not reached its cluster yet and lacks the secret that seals contexts. "
                       "Nothing was read or written. Ask another node, or try again in a moment.")};
}

} // namespace ringmaster
