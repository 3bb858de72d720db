// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/side_reads.h"

#include "nodecore/client/client_ttl.h"
#include "ui/session/cluster_source.h"
#include "ui/session/strict_sides.h"

#include <algorithm>

namespace ringmaster {

PendingCall readOnSide(ClusterSource& source, const ClusterFacts& facts, const QString& through,
                       const Key& key, ClientCallback<ClientValue> done)
{
    const bool needsMajority = traitsOfKey(facts, key).needsMajority;
    const QString node = needsMajority ? decidingNode(facts, key) : through;
    NodeClientPort chosen(node.isEmpty() ? source.client() : source.clientOf(node));
    const bool asksOneCopy = facts.sides.size() > 1 && !needsMajority;
    const ReadOrder order{.key = key, .quorum = asksOneCopy ? std::optional(1) : std::nullopt};
    return source.backgroundReads().read(node.isEmpty() ? source.port() : chosen, order, std::move(done));
}

void SplitAncestors::noteReplaced(const KeyAnswer& answer)
{
    if (!answer.value.siblings.isEmpty() && !m_byKey.contains(answer.key.bytes()))
        m_byKey.insert(answer.key.bytes(), answer);
}

bool SplitAncestors::hasDot(const Key& key, const QString& dot) const
{
    const auto ancestor = m_byKey.find(key.bytes());
    return ancestor != m_byKey.end() &&
           std::ranges::count(ancestor->value.siblings, dot, &ClientSibling::dot) > 0;
}

ClientResult<ClientValue> SplitAncestors::completed(const Key& key, const ClientResult<ClientValue>& read,
                                                    const QString& node) const
{
    if (read || read.error().word != ErrorWord::QuorumNotMet)
        return read;
    ClientValue value;
    if (const auto ancestor = m_byKey.find(key.bytes()); ancestor != m_byKey.end()) {
        value = ancestor->value;
        for (ClientSibling& sibling : value.siblings)
            sibling.ttl = ttlAfter(sibling.ttl, ancestor->age());
    }
    value.quorum.coordinator = node;
    return value;
}

} // namespace ringmaster
