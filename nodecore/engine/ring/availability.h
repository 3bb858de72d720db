// SPDX-License-Identifier: GPL-3.0-or-later
// Whether every key can be read, written and listed now, as numbers and as a sentence. The API, ringctl and
// the window all show this sentence. Pure.
// reach/key_access.h has the rules for a single key.
#pragma once

#include "nodecore/engine/ring/reach/replica_ranges.h"

#include <QStringList>

namespace ringmaster {

struct Availability {
    enum class Level {
        Unknown, // no answer from the cluster, no ring yet, or the reachable nodes are not known yet
        Full,    // every key can be read and written, even after the loss of any single node
        // Every key can be read and written, but only with fallbacks, only once a refill has copied it, or
        // only until another node is lost.
        Fragile,
        Degraded, // some keys cannot be read or written
        None,     // no key can be read or no key can be written
    };

    Level level = Level::Unknown;
    int membersUp = 0;
    int membersTotal = 0;    // members that belong to the cluster
    int unreadableSlots = 0; // out of slotCount; their values cannot be read
    int unwritableSlots = 0;
    int unlistableSlots = 0; // listings may miss their keys
    int stoodInSlots = 0;    // can be read and written, but only with fallbacks
    // Slots whose strict keys have a majority; nothing if the cluster has no strict keys.
    std::optional<int> strictSlots;
    int strictUnwritableSlots = 0; // their strict keys lack a majority that takes writes
    // Names of reachable members whose loss would make further keys unreadable or unwritable.
    QStringList critical;
    QString headline; // short, without a full stop: "Every key can be read and written"
    QString sentence;

    bool isWhole() const { return level == Level::Full || level == Level::Fragile; }

    friend bool operator==(const Availability&, const Availability&) = default;
};

// members: all members of the cluster, with or without tokens.
Availability availabilityOf(const HashRing& ring, const std::vector<MemberReach>& members, int readQuorum,
                            int writeQuorum);
// For many calls with the same ring.
Availability availabilityOf(const ReplicaRanges& ranges, const std::vector<MemberReach>& members,
                            const Quorums& quorums);

// "all strict keys", "no strict key" or "40 % of the strict keys".
QString shareOfStrictKeys(int slots);

} // namespace ringmaster
