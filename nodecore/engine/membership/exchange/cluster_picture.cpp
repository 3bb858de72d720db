// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/exchange/cluster_picture.h"

#include <algorithm>

namespace ringmaster {

bool ClusterPicture::refresh()
{
    const quint64 before = m_rings.digest();
    m_rings = table().rings();
    std::set<NodeId> gone;
    for (const NodeId id : table().changersNow()) {
        const Member& member = *table().find(id);
        if (member.isRemoval)
            gone.insert(id);
        if (member.replaces != NodeId{})
            gone.insert(member.replaces);
    }
    m_change.ringsChanged(m_rings, m_rings.digest() ^ table().changesDigest(), std::move(gone));
    return m_rings.digest() != before;
}

bool ClusterPicture::isSeenByMajority() const
{
    const std::vector<NodeId>& nodes = ring().nodes();
    const auto seeing = std::count_if(nodes.begin(), nodes.end(), [this](NodeId node) {
        return node == m_records.id() || (isReachable(node) && m_change.isSeenBy(node));
    });
    return 2 * static_cast<size_t>(seeing) > nodes.size();
}

std::set<NodeId> ClusterPicture::unreachableMembers() const
{
    std::set<NodeId> unreachable;
    for (const auto& [id, member] : table().members()) {
        if (member.state != MemberState::Removed && !isReachable(id))
            unreachable.insert(id);
    }
    return unreachable;
}

QString ClusterPicture::nameOf(NodeId node) const
{
    const Member* member = table().find(node);
    return member == nullptr ? node.toString() : member->name;
}

QString ClusterPicture::namesOf(const std::vector<NodeId>& members) const
{
    QStringList names;
    for (const NodeId member : members)
        names.append(nameOf(member));
    names.sort();
    return names.isEmpty() ? QStringLiteral("nobody") : names.join(QStringLiteral(", "));
}

} // namespace ringmaster
