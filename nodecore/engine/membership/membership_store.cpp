// SPDX-License-Identifier: GPL-3.0-or-later
// Membership: this node's own store, and the condition of the others.
#include "nodecore/base/mutant.h"
#include "nodecore/engine/membership/membership.h"

namespace ringmaster {

void Membership::refreshConditions()
{
    for (const NodeId peer : m_conditions.refresh(table(), m_ports.clock.now())) {
        if (m_records.self().isUnfilled)
            m_events.comparisonWanted(peer);
    }
}

std::optional<StoreCondition> Membership::conditionOf(NodeId member) const
{
    return member == self() ? m_records.condition() : m_conditions.now(member);
}

void Membership::storeHasForgotten(OwnRecord::Forgotten what)
{
    if (what == OwnRecord::Forgotten::Start)
        m_stores.startWasForgotten();
    m_records.storeIsOlder();
    m_events.hasForgotten();
    for (const NodeId peer : m_watch.linked())
        m_events.comparisonWanted(peer);
}

std::optional<QString> Membership::whyStoreIsWithheld() const
{
    if (standing().isClaimed)
        return QStringLiteral(
                   "%1 has founded a cluster, but is a member of another one. It restarts or stops.")
            .arg(m_records.self().name);
    return m_stores.isOutdated() ? std::optional(m_stores.whyOutdated()) : std::nullopt;
}

StoreVerdict Membership::storeVerdict() const
{
    if (m_cluster.isClaimStored())
        return m_events.holdsNothing() ? StoreVerdict::Discard : StoreVerdict::Stop;
    const bool isCopy = m_records.condition() == StoreCondition::Unverified;
    if (isMutant(Mutant::SetAsideLatestCopy) && isCopy && m_hasMetMember)
        return StoreVerdict::SetAside;
    return m_stores.maySetAside() ? StoreVerdict::SetAside : StoreVerdict::Keep;
}

} // namespace ringmaster
