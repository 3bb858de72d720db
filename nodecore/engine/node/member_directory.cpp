// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/member_directory.h"

#include "nodecore/engine/membership/table/member_stages.h"

#include <set>

namespace ringmaster {

ActorId MemberDirectory::actorOf(NodeId node) const
{
    const Member* member = m_membership.table().find(node);
    return member ? member->actor : ActorId{};
}

QStringView MemberDirectory::zoneOf(NodeId node) const
{
    const Member* member = m_membership.table().find(node);
    return member ? member->zone : QStringView();
}

bool MemberDirectory::takesValues(NodeId node) const
{
    return node == self() ? m_store.health().state == StoreHealth::State::Ok
                          : m_membership.vitalsOf(node).takesWrites;
}

bool MemberDirectory::isUnfilled(NodeId node) const
{
    if (m_membership.conditionOf(node).value_or(StoreCondition::Complete) != StoreCondition::Complete)
        return true;
    const Member* member = m_membership.table().find(node);
    return member != nullptr && member->isUnfilled;
}

bool MemberDirectory::needsUnownedSlots() const
{
    return m_strict.isMovingVotes() || m_membership.settings().nextStrict;
}

std::vector<NodeId> MemberDirectory::membersThatMayHold() const
{
    std::set<NodeId> nodes;
    for (const NodeId peer : m_membership.linkedPeers())
        nodes.insert(peer);
    for (const auto& [id, member] : m_membership.table().members()) {
        // A LEFT member holds nothing, and sets that it still sends are ignored (bringsOutdatedSets).
        if (isWrittenOff(member) || member.state == MemberState::Left)
            nodes.erase(id);
        else
            nodes.insert(id);
    }
    return {nodes.begin(), nodes.end()};
}

} // namespace ringmaster
