// SPDX-License-Identifier: GPL-3.0-or-later
// Replaces the folder zookeeper/ if CMake has not found the library.
#include "nodecore/server/discovery/registries/zookeeper_registry.h"

namespace ringmaster {

bool hasZooKeeperLibrary()
{
    return false;
}

std::unique_ptr<Registry> makeZooKeeperRegistry(const DiscoveryOptions&, const RegistryEntry&)
{
    return nullptr;
}

} // namespace ringmaster
