// SPDX-License-Identifier: GPL-3.0-or-later
// Makes snapshots of the cluster as this node sees it, and of the node itself.
#pragma once

#include "nodecore/engine/node/node_parts.h"

namespace ringmaster {

class NodeStatus final : public NodeHealth {
public:
    // parts: must outlive this object.
    explicit NodeStatus(NodeParts& parts)
        : m_parts(parts)
    {}

    const NodeConfig& config() const override { return m_parts.config; }
    NodeId id() const override { return m_parts.peers.self(); }
    QString nameOf(NodeId node) const override { return m_parts.peers.nameOf(node); }
    const HashRing& ring() const override { return m_parts.peers.ring(); }
    const RingView& rings() const override { return m_parts.peers.rings(); }
    const ClusterSettings& settings() const override { return m_parts.membership.settings(); }
    QByteArrayList indexedPrefixes() const override { return m_parts.indexes.prefixes(); }
    NodeId settingsChanger() const override { return m_parts.membership.table().settingsChanger(); }
    MembersView members() const override;
    std::vector<MemberReach> reach() const override;
    Availability availability() const override;
    std::optional<QString> refusedByMembers() const override { return m_parts.membership.refusedByMembers(); }
    MemberState state() const override { return m_parts.membership.own().state; }
    QString waitsBecause() const override { return m_parts.membership.waitsBecause(); }
    ChangeView change() const override;
    std::vector<TransferView> transfers() const override { return m_parts.antiEntropy.transfers(); }

    bool isServing() const override { return m_parts.readiness.isServing(); }
    std::vector<NodeId> awaited() const override { return m_parts.readiness.awaited(); }
    std::optional<Error> refusalOfClients() const override { return m_parts.readiness.refusalOfClients(); }
    std::optional<Error> whyNotToAcknowledge() const override
    {
        return m_parts.membership.whyNotToAcknowledge();
    }
    StatsView stats() const override;
    void measureLinks() override { m_parts.membership.measureLinks(); }

private:
    struct KnownAvailability {
        // The inputs of `availability`; `rings` is their digest, quorums included.
        quint64 rings = 0;
        std::vector<MemberReach> members;

        Availability availability;
    };

    IntegrityView integrityView() const;
    std::vector<LinkView> linksView() const;

    NodeParts& m_parts;
    mutable std::optional<KnownAvailability> m_availability;
};

} // namespace ringmaster
