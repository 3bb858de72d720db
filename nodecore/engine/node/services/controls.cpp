// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/services/controls.h"

#include "nodecore/engine/node/node_parts.h"

#include <utility>

namespace ringmaster {

void RingControl::plan(const std::vector<ChangeWish>& wishes, PlanCallback done)
{
    PlanTask task{m_parts.membership.table(), wishes, m_parts.membership.settings().now, {}};
    for (const auto& [id, member] : task.members.members()) {
        if (!m_parts.peers.isReachable(id))
            continue;
        task.reachable.insert(id);
        if (!m_parts.peers.takesValues(id))
            task.full.insert(id);
    }
    m_parts.planner.plan(std::move(task), std::move(done));
}

Result<void> RingControl::join(std::vector<Slot> tokens, Force force)
{
    return m_parts.membership.join(std::move(tokens), force);
}

Result<void> RingControl::leave(Force force)
{
    return m_parts.membership.leave(force);
}

Result<void> RingControl::move(std::vector<Slot> tokens)
{
    return m_parts.membership.move(std::move(tokens));
}

Result<void> RingControl::cancel()
{
    return m_parts.membership.cancel();
}

Result<void> RingControl::changeSettings(const ReplicationWish& wish, Force force)
{
    return m_parts.membership.changeSettings(wish, force);
}

Result<void> RingControl::switchRedisDatabases(bool isOn)
{
    return m_parts.membership.switchRedisDatabases(isOn);
}

Result<void> RingControl::remove(NodeId member, Force force)
{
    return m_parts.membership.remove(member, force);
}

Result<void> RingControl::writeOff(NodeId member)
{
    return m_parts.membership.writeOff(member);
}

Result<void> RingControl::cancelRemoval(NodeId member)
{
    return m_parts.membership.cancelRemoval(member);
}

quint64 StrictControl::highestStrictVersion() const
{
    return m_parts.strictKeys.highestVersion();
}

void StrictControl::skipStrictVersions(quint64 upTo, std::function<void(Result<void>)> done)
{
    m_parts.strictKeys.skipVersions(upTo, std::move(done));
}

void StrictControl::finishOpenVotes(std::function<void(Result<void>)> done) const
{
    m_parts.strictKeys.finishOpenVotes(std::move(done));
}

void StrictControl::changeStrictPrefixes(const StrictPrefixes& wanted, std::function<void(Result<void>)> done)
{
    m_parts.strictKeys.changePrefixes(wanted, std::move(done));
}

void IndexControl::addIndex(const QByteArray& prefix, std::function<void(Result<void>)> done)
{
    if (const std::optional<Error> why = m_parts.readiness.refusalOfClients())
        return done(std::unexpected(*why));
    m_parts.indexes.add(prefix, std::move(done));
}

void IndexControl::removeIndex(const QByteArray& prefix, std::function<void(Result<void>)> done)
{
    if (const std::optional<Error> why = m_parts.readiness.refusalOfClients())
        return done(std::unexpected(*why));
    m_parts.indexes.remove(prefix, std::move(done));
}

std::vector<IndexView> IndexControl::indexes() const
{
    return m_parts.indexes.views();
}

quint64 IndexControl::mendedIndexRows() const
{
    return m_parts.indexes.builder().mendedRows();
}

int RepairControl::repairNow(std::optional<Slot> slot)
{
    return m_parts.antiEntropy.requestComparison(slot);
}

void RepairControl::scrubNow()
{
    m_parts.scrubber.runNow();
}

} // namespace ringmaster
