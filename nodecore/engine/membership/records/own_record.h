// SPDX-License-Identifier: GPL-3.0-or-later
// This node's own member record, and conclusions about its past from the record that other members have. A
// plain value.
#pragma once

#include "nodecore/engine/membership/records/membership_config.h"
#include "nodecore/engine/membership/records/record_lineage.h"

namespace ringmaster {

class OwnRecord {
public:
    // found: the record in the store at startup; null in a new store. process: a random number that
    // identifies this start.
    OwnRecord(const MembershipConfig& config, const Member* found, ActorId actor, quint64 process);

    // The record as this node wants it. Other members get it once it is durable; see MemberRecords.
    Member now;

    // Returns true if the members know a later state of this node than it does: it has lost its disk, or they
    // have removed it.
    bool isSupersededBy(const Member& heldByOthers, const RecordLineage& lineage) const;
    // What the members' record of this node shows that its store does not contain.
    enum class Forgotten {
        Nothing,
        Changes, // later versions of the record from the last start: the store lost its latest batches
        Start,   // a later start: the store is a backup or a snapshot, or another store ran meanwhile
    };
    // Returns Nothing for a record that is no later than one that this function has seen before.
    Forgotten forgotten(const Member& heldByOthers, const RecordLineage& lineage);
    // Copies tokens, state and removal from a record that other members have.
    void copyStateFrom(const Member& heldByOthers);
    // True if the node was removed and had nothing left to give back before this start.
    bool wasDismissed() const { return m_wasDismissed; }

private:
    Member m_found;
    quint64 m_latestSeen = 0; // the version of such a record
    bool m_wasDismissed = false;
};

} // namespace ringmaster
