// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the nodes of two clusters apart, also if the clusters and their nodes have the same names and
// addresses.
//
// The id of a cluster follows from its secret (ClusterSecrets::clusterIds), which its founder has drawn and
// every store holds. A node without a secret belongs to the first cluster that sends it one.
//
// A founder that has lost its disk cannot tell that from a first start, and may found a second cluster. It is
// *claimed* when it is the only member of its cluster, and a node of another cluster misses a member of its
// name.
#pragma once

#include "nodecore/engine/membership/records/member_records.h"
#include "nodecore/engine/wire/hello.h"

namespace ringmaster {

class ClusterCheck {
public:
    // All references must outlive this object.
    ClusterCheck(const MembershipConfig& config, MemberRecords& records, const StoredSecrets& secrets)
        : m_config(config)
        , m_records(records)
        , m_secrets(secrets)
    {}

    void describe(StoreClaim& own) const;
    // Returns Foreign if the peer belongs to another cluster.
    [[nodiscard]] std::optional<Error> validate(const Hello& peer) const;
    // Call this for every hello, before the peer is accepted or refused.
    void greeted(const Hello& peer);
    // Returns true if the last hello of a node with this id came from another cluster.
    bool isForeign(NodeId peer) const { return m_foreign.contains(peer); }
    // Returns true once it is durable that this node is claimed. Earlier writes are then durable too.
    bool isClaimStored() const { return m_isClaimStored; }

    // A peer that had no cluster at its hello may have one now. Returns false if the secrets of its member
    // table are those of another cluster.
    [[nodiscard]] bool acceptsTable(const Hello& peer, const std::vector<QByteArray>& secrets) const;
    void tookTable(const Hello& peer);

private:
    bool isOtherCluster(const std::vector<quint64>& ids) const;
    bool isClaimedBy(const Hello& peer) const;

    const MembershipConfig& m_config;
    MemberRecords& m_records;
    const StoredSecrets& m_secrets;
    std::set<NodeId> m_foreign;    // only ids of members
    std::set<NodeId> m_unitedWith; // while the cluster id is open: the members whose secrets this node has
    bool m_isClaimStored = false;
};

// Returns the id as people see it, 16 hexadecimal digits; empty if there are no ids.
QString clusterIdText(const std::vector<quint64>& ids);

} // namespace ringmaster
