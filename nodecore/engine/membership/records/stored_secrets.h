// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's secrets, stored on this node. A secret seals context tokens, and is sent to other members,
// only once it is durable.
#pragma once

#include "nodecore/engine/membership/records/membership_config.h"
#include "nodecore/engine/version/cluster_secrets.h"

#include <functional>

namespace ringmaster {

class StoredSecrets {
public:
    StoredSecrets(ClusterSecrets found, Store& store, Log& log)
        : m_store(store)
        , m_log(log)
        , m_durable(std::move(found))
        , m_written(m_durable)
        , m_known(m_durable)
    {}

    const ClusterSecrets& durable() const { return m_durable; }

    // Also those that are durable on another member. From its first member table on, they tell a new node
    // which cluster it belongs to.
    const ClusterSecrets& known() const { return m_known; }
    // Stores those secrets of another member that are new. Calls onNews once durable() has changed.
    void take(const std::vector<QByteArray>& secrets, std::function<void()> onNews);

    // Creates a secret if there is none, for the first batch that a node writes.
    void makeFirst(Random& random);
    // Includes secrets that are still being written.
    const ClusterSecrets& written() const { return m_written; }
    // The batch with these written() secrets has been committed.
    bool committed(const ClusterSecrets& written)
    {
        m_known.merge(written);
        return m_durable.merge(written);
    }

private:
    Store& m_store;
    Log& m_log;
    ClusterSecrets m_durable;
    ClusterSecrets m_written;
    ClusterSecrets m_known;
};

} // namespace ringmaster
