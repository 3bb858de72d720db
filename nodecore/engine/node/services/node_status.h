// SPDX-License-Identifier: GPL-3.0-or-later
// Makes snapshots of the cluster as this node sees it, and of the node itself.
#pragma once

#include "nodecore/engine/node/services.h"

namespace ringmaster {

struct NodeParts;

class NodeStatus final : public NodeHealth {
public:
    // parts: must outlive this object.
    explicit NodeStatus(NodeParts& parts)
        : m_parts(parts)
    {}

    const NodeConfig& config() const override;
    NodeId id() const override;
    QString nameOf(NodeId node) const override;
    const HashRing& ring() const override;
    const RingView& rings() const override;
    const ClusterSettings& settings() const override;
    QByteArrayList indexedPrefixes() const override;
    NodeId settingsChanger() const override;
    MembersView members() const override;
    std::vector<MemberReach> reach() const override;
    Availability availability() const override;
    std::optional<QString> refusedByMembers() const override;
    MemberState state() const override;
    QString waitsBecause() const override;
    ChangeView change() const override;
    std::vector<TransferView> transfers() const override;

    bool isServing() const override;
    std::vector<NodeId> awaited() const override;
    std::optional<Error> refusalOfClients() const override;
    std::optional<Error> whyNotToAcknowledge() const override;
    StatsView stats() const override;
    void measureLinks() override;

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
