// SPDX-License-Identifier: GPL-3.0-or-later
// Replacing or deleting a key whatever it holds by now.
#pragma once

#include "nodecore/client/node_client.h"

#include <algorithm>

namespace ringmaster {

// Makes NodeClient::put() or remove() an overwrite, which takes no condition. Nobody can type this context.
inline constexpr QByteArrayView contextOfOverwrite("\0*", 2);

// Returns the context for a write in place of `read` that must not fail because the key is busy. A strict key
// would take the read's context as a condition, and each increment of a counter or a field outdates it.
inline QByteArray unconditionalContext(const ClientValue& read)
{
    const auto mayCount = [](const ClientSibling& sibling) {
        return sibling.crdtType() == crdt::Type::Counter || sibling.crdtType() == crdt::Type::Map;
    };
    if (read.isStrict())
        return {};
    return std::ranges::any_of(read.siblings, mayCount) ? contextOfOverwrite.toByteArray() : read.context;
}

} // namespace ringmaster
