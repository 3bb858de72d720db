// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registry.h"

#include "nodecore/server/discovery/registries/address_lists.h"
#include "nodecore/server/discovery/registries/consul_registry.h"
#include "nodecore/server/discovery/registries/etcd_registry.h"
#include "nodecore/server/discovery/registries/zookeeper_registry.h"

namespace ringmaster {

Result<void> checkIsBuiltIn(RegistrySource::Kind kind)
{
    if (kind != RegistrySource::Kind::ZooKeeper || hasZooKeeperLibrary())
        return {};
    return failure(ErrorCode::Malformed,
                   QStringLiteral("this program was built without ZooKeeper's library. Install "
                                  "libzookeeper-mt-dev and build it again."));
}

std::unique_ptr<Registry> makeRegistry(const DiscoveryOptions& options, const RegistryEntry& self)
{
    switch (options.source.kind) {
    case RegistrySource::Kind::Static:
        return std::make_unique<StaticRegistry>(options.source.addresses);
    case RegistrySource::Kind::Dns:
        return std::make_unique<DnsRegistry>(options.source.addresses.first());
    case RegistrySource::Kind::Etcd:
        return std::make_unique<EtcdRegistry>(options, self);
    case RegistrySource::Kind::Consul:
        return std::make_unique<ConsulRegistry>(options, self);
    case RegistrySource::Kind::ZooKeeper:
        return makeZooKeeperRegistry(options, self);
    }
    return nullptr;
}

} // namespace ringmaster
