// SPDX-License-Identifier: GPL-3.0-or-later
// Tells the parts of a node what they need to know about the members.
#pragma once

#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/strict/strict_keys.h"

#include <optional>
#include <vector>

namespace ringmaster {

class MemberDirectory final : public PeerDirectory {
public:
    // The references must outlive this object, and need not be constructed yet.
    MemberDirectory(const Membership& membership, const strict::StrictKeys& strictKeys, const Store& store)
        : m_membership(membership)
        , m_strict(strictKeys)
        , m_store(store)
    {}

    NodeId self() const override { return m_membership.self(); }
    const RingView& rings() const override { return m_membership.rings(); }
    bool isReachable(NodeId node) const override { return m_membership.isReachable(node); }
    bool isLagging(NodeId node) const override { return m_membership.isLagging(node); }
    bool isStopping(NodeId node) const override { return m_membership.isStopping(node); }
    QString nameOf(NodeId node) const override { return m_membership.nameOf(node); }
    ActorId actorOf(NodeId node) const override;
    QStringView zoneOf(NodeId node) const override;
    bool takesValues(NodeId node) const override;
    bool takesHints(NodeId node) const override { return m_membership.vitalsOf(node).takesHints; }
    bool isUnfilled(NodeId node) const override;
    std::optional<Error> whyNotToAcknowledge() const override { return m_membership.whyNotToAcknowledge(); }
    bool isOrdinary(QByteArrayView key) const override { return m_membership.settings().isOrdinary(key); }
    bool needsUnownedSlots() const override;

    // Returns, in ascending order, all members that may hold data: those in the table or linked with this
    // node, except LEFT members and removed members that may not give back data.
    std::vector<NodeId> membersThatMayHold() const;

private:
    const Membership& m_membership;
    const strict::StrictKeys& m_strict;
    const Store& m_store;
};

} // namespace ringmaster
