// SPDX-License-Identifier: GPL-3.0-or-later
// The HTTP APIs of the five systems that Ringmaster succeeds. Each is a folder here, with one function that
// returns its routes. A dialect translates requests and answers; it stores nothing and decides nothing.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/io/tls/files.h"
#include "nodecore/server/access/client_keys.h"
#include "nodecore/server/http/routing/route.h"

#include <memory>

namespace ringmaster {

// What dialects are built on. All must outlive the routes.
struct DialectPorts {
    ClientKeys keys;
    const OwnCopyService& copies;
    RingChangeService& changes;
    const NodeHealth& node;
    bool mayBeCleared = false;        // see HttpServerOptions
    std::optional<TlsFiles> tls = {}; // likewise
    // How many listings of many keys are being made now; see ListingPermit. Shared by all dialects of a
    // server.
    std::shared_ptr<int> listings = std::make_shared<int>(0);

    DialectPorts forClient(const Caller& client) const
    {
        DialectPorts bound = *this;
        bound.keys = keys.forClient(client);
        return bound;
    }
};

} // namespace ringmaster
