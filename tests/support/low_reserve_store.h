// SPDX-License-Identifier: GPL-3.0-or-later
// A store whose reserve is low whenever it is full.
#pragma once

#include "nodecore/engine/storage/forwarding_store.h"
#include "tests/support/virtual_cluster.h"

#include <memory>
#include <vector>

namespace ringmaster {

class LowReserveStore final : public ForwardingStore {
public:
    explicit LowReserveStore(Store& store)
        : ForwardingStore(store)
    {}

    StoreHealth health() const override
    {
        StoreHealth health = ForwardingStore::health();
        health.isReserveLow = health.state == StoreHealth::State::ReadOnly;
        return health;
    }

    // Gives such a store to each node that starts later.
    static void useIn(VirtualCluster& cluster)
    {
        const auto stores = std::make_shared<std::vector<std::unique_ptr<Store>>>();
        cluster.setStoreLayer({.open = [stores](int, Store& disk) -> Store& {
                                   return *stores->emplace_back(std::make_unique<LowReserveStore>(disk));
                               },
                               .started = [](int) {}});
    }
};

} // namespace ringmaster
