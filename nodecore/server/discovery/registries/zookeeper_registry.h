// SPDX-License-Identifier: GPL-3.0-or-later
// ZooKeeper, through its C library, which is optional. The node's znodes are ephemeral;
// resources/manual/operating/integrations.md lists them.
#pragma once

#include "nodecore/server/discovery/registry.h"

namespace ringmaster {

bool hasZooKeeperLibrary();
// Returns null without the library.
std::unique_ptr<Registry> makeZooKeeperRegistry(const DiscoveryOptions& options, const RegistryEntry& self);

} // namespace ringmaster
