// SPDX-License-Identifier: GPL-3.0-or-later
// The routes about this node's own store: its condition, lost writes, and stores that were set aside
// (resources/manual/clients/http-api.md).
#pragma once

#include "nodecore/server/host/stores/set_aside_merge.h"
#include "nodecore/server/http/routing/route.h"

namespace ringmaster {

// The references must outlive the routes.
struct StoreRoutePorts {
    Node& node;
    SetAsideMerge& merge;
    QString dataFolder; // empty: the store has no folder
};

RouteFamily storeRoutes(const StoreRoutePorts& ports);

} // namespace ringmaster
