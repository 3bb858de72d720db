// SPDX-License-Identifier: GPL-3.0-or-later
// The R and W of a node whose folder was written by a version without cluster settings. There each node had
// its own --read-quorum and --write-quorum, and the cluster's settings can take over only one pair of them.
//
// So such a node still starts with the options of its first start after the upgrade, and waits for at least
// that many answers. An option stops counting when the node is started without it, or when an operator
// changes the settings and the cluster has the same value; from then on the node follows the cluster.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/engine/membership/records/identity.h"

namespace ringmaster {

class OwnQuorums {
public:
    // options: those of this start. Returns the store's error if it cannot be read. store and log must
    // outlive this object.
    [[nodiscard]] static Result<OwnQuorums> recall(const Remembered& folder, const ReplicationWish& options,
                                                   Store& store, Log& log);

    // Returns the options that have to match the cluster's settings.
    ReplicationWish clusterOptions() const;
    // Returns the smallest default of this node; 0 if the cluster's default is enough. quorum:
    // &Replication::readQuorum or &Replication::writeQuorum.
    int atLeast(int Replication::*quorum) const { return m_least.*quorum; }
    // Call this before the node stores its first settings, and whenever they may have changed. The object
    // must not move afterwards.
    void update(const ClusterSettings& settings);

private:
    OwnQuorums(const ReplicationWish& options, Store& store, Log& log)
        : m_options(options)
        , m_store(store)
        , m_log(log)
    {}
    void save();

    ReplicationWish m_options;
    Store& m_store;
    Log& m_log;
    std::optional<ReplicationWish> m_inherited; // R and W only; nothing if the folder always had settings
    std::optional<ReplicationWish> m_stored;
    bool m_isSaving = false;
    Replication m_least{0, 0, 0};
};

} // namespace ringmaster
