// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/own_record.h"

#include "nodecore/base/build.h"
#include "nodecore/engine/membership/table/member_stages.h"

namespace ringmaster {

OwnRecord::OwnRecord(const MembershipConfig& config, const Member* found, ActorId actor, quint64 process)
{
    if (found)
        now = m_found = *found;
    now.process = process;
    now.id = nodeIdFor(config.identity.name, config.identity.generation);
    now.name = config.identity.name;
    now.generation = config.identity.generation;
    now.actor = actor;
    now.peerAddress = config.peerAddress;
    now.httpAddress = config.httpAddress;
    if (now.tokens.empty() && !now.target)
        now.zone = config.zone;
    now.capacity = config.capacity;
    now.software = releaseVersion();
    m_wasDismissed = isWrittenOff(now);
    if (now.state == MemberState::Starting)
        now.state = config.standby ? MemberState::Standby : MemberState::New;
}

// REMOVED is final, whatever the versions are.
bool OwnRecord::isSupersededBy(const Member& heldByOthers, const RecordLineage& lineage) const
{
    if (now.state == MemberState::Removed)
        return now.mayGiveBack && isWrittenOff(heldByOthers);
    return heldByOthers.state == MemberState::Removed || lineage.lacks(heldByOthers) ||
           (heldByOthers.version >= now.version && heldByOthers != now);
}

// The store was restored if another member has a record of a start that the store does not know, with a later
// version than the stored one; or a record of a known start that is later than everything this node has
// written. Versions raised by other members, for a removal, prove nothing.
OwnRecord::Forgotten OwnRecord::forgotten(const Member& heldByOthers, const RecordLineage& lineage)
{
    const quint64 written = heldByOthers.version - heldByOthers.raisedByOthers;
    const bool isNewStore = m_found.version == 0;
    const bool isOwn = heldByOthers.process == now.process && written <= now.version;
    if (isNewStore || isOwn || written <= m_latestSeen)
        return Forgotten::Nothing;
    m_latestSeen = written;
    if (lineage.lacks(heldByOthers))
        return lineage.hasStart(heldByOthers.process) ? Forgotten::Changes : Forgotten::Start;
    if (heldByOthers.process == m_found.process || heldByOthers.process == now.process)
        return written > now.version ? Forgotten::Changes : Forgotten::Nothing;
    return written >= m_found.version ? Forgotten::Start : Forgotten::Nothing;
}

void OwnRecord::copyStateFrom(const Member& heldByOthers)
{
    now.tokens = heldByOthers.tokens;
    now.target = heldByOthers.target;
    now.replaces = heldByOthers.replaces;
    now.isRemoval = heldByOthers.isRemoval;
    now.removedBy = heldByOthers.removedBy;
    now.isForced = heldByOthers.isForced;
    now.supporters = heldByOthers.supporters;
    now.mayGiveBack = heldByOthers.mayGiveBack;
    now.state = heldByOthers.state;
    now.zone = heldByOthers.zone;
}

} // namespace ringmaster
