// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/row_copies.h"

#include "nodecore/engine/request/admission.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ringmaster {

void RowCopies::add(NodeId from, const wire::NamesReply& reply)
{
    m_answered.append(from);
    m_copies.reserve(std::ssize(reply.names));
    for (size_t at = 0; at < reply.names.size(); ++at) {
        const QByteArray set = at < reply.copies.size() ? reply.copies[at] : QByteArray();
        Copy& copy = m_copies[reply.names[at]];
        copy.set = copy.holders.isEmpty() || copy.set == set ? set : QByteArray();
        copy.holders.append(from);
    }
}

void RowCopies::keepAgreed(const IndexPorts& ports, const RequestOptions& options)
{
    const RingView& rings = ports.peers.rings();
    if (rings.isChanging())
        return m_copies.clear();
    const int needed = answersNeeded(rings, options, &Replication::readQuorum).most();
    const auto isAgreed = [&](const Key& key, const Copy& copy) {
        const std::vector<NodeId>& primaries = rings.current().preferenceList(ports.replica.slot(key));
        const auto holds = [&copy](NodeId node) { return copy.holders.contains(node); };
        const auto lacks = [&](NodeId node) {
            return m_answered.contains(node) && !holds(node);
        }; // or has deleted
        return ports.peers.isOrdinary(key.bytes()) && std::ranges::count_if(primaries, holds) >= needed &&
               std::ranges::none_of(primaries, lacks);
    };
    for (auto copy = m_copies.begin(); copy != m_copies.end(); ++copy) {
        if (!copy->set.isEmpty() && !isAgreed(copy.key(), *copy))
            copy->set.clear();
    }
}

std::optional<SiblingSet> RowCopies::valueOf(const Key& key, WallTime now) const
{
    const auto copy = m_copies.find(key);
    if (copy == m_copies.end() || !SiblingSet::hasChecksums(copy->set))
        return std::nullopt;
    SiblingSet set = SiblingSet::decode(key, copy->set).value_or(SiblingSet());
    set.hideExpired(now);
    // Hiding a value takes the clocks of all replicas.
    return set.hasValue() && !set.hidesValue() ? std::optional(std::move(set)) : std::nullopt;
}

} // namespace ringmaster
