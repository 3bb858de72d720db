// SPDX-License-Identifier: GPL-3.0-or-later
// What clients could still do if more members became unreachable. The API, ringctl and the window show the
// same answer. Pure.
#pragma once

#include "nodecore/engine/ring/availability.h"
#include "nodecore/engine/ring/replication.h"

namespace ringmaster {

// The effects of a loss with one setting of N, R and W.
struct LossOutcome {
    Replication replication;
    SlotLosses losses;
    std::vector<int> slotsByCopies; // [n]: slots with n reachable replicas

    int fewestCopies() const; // of any key
};

// The fewest further members whose loss would make more keys unreadable or unwritable, strict keys included.
struct NextLoss {
    static constexpr size_t mostGroups = 10;
    enum class Effect { StopsReads, StopsWrites, StopsStrictKeys }; // the gravest first
    struct Group {
        QStringList members;
        Effect effect = Effect::StopsReads; // the gravest of its effects
        int slots = 0;                      // that suffer this effect
        friend bool operator==(const Group&, const Group&) = default;
    };

    int members = 0; // 0: no key can be read or written any more
    // True if any members will do, or any that take writes: afterwards no key can be read, or none can be
    // written. Then there are no groups.
    bool isAny = false;
    std::vector<Group> groups; // by effect, then the largest share of the ring first; at most mostGroups
    int groupCount = 0;        // for strict keys with more than eight primaries, only those that were tried
    QString sentence;          // empty if members is 0
};

struct LossForecast {
    Availability availability;         // as the cluster would report it
    std::vector<LossOutcome> outcomes; // first with the current N, R and W, then with others
    NextLoss next;
};

// Prepared once for a ring, to answer for many losses.
class WhatIf {
public:
    WhatIf(const HashRing& ring, std::vector<MemberReach> members, const Replication& replication);

    // lost: ids on the ring; other ids are ignored.
    LossForecast without(const std::vector<NodeId>& lost) const;

private:
    struct Setting {
        Replication replication;
        ReplicaRanges ranges;
    };

    std::vector<MemberReach> m_members;
    std::vector<Setting> m_settings; // as in LossForecast::outcomes
};

} // namespace ringmaster
