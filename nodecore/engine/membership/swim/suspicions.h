// SPDX-License-Identifier: GPL-3.0-or-later
// The suspected members, their accusers, and the end of each suspicion. Each further accuser brings the end
// nearer, because several members that see the same are unlikely to be slow themselves. The caller passes the
// time in.
#pragma once

#include "nodecore/engine/membership/swim/rules.h"

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace ringmaster {

class SwimSuspicions {
public:
    void begin(NodeId suspect, NodeId accuser, const SuspicionTime& time, MonoTime now);
    // Returns true if the accuser is new and brings the end nearer; the update is then worth spreading.
    bool confirm(NodeId suspect, NodeId accuser);
    void end(NodeId suspect);
    // Prolongs all suspicions, because this node was suspended and may have unread answers.
    void postpone(Duration by);

    bool isEmpty() const { return m_suspicions.empty(); }
    size_t size() const { return m_suspicions.size(); }
    NodeId at(size_t index) const; // index < size(), in ascending order
    // Returns the first accuser, 0 if the member is not suspect.
    NodeId accuserOf(NodeId suspect) const;
    std::optional<MonoTime> beganAt(NodeId suspect) const;
    std::optional<MonoTime> nextEnd() const;
    std::vector<NodeId> endedBy(MonoTime now) const;

private:
    struct Suspicion {
        MonoTime began;
        SuspicionTime time;
        std::vector<NodeId> accusers;
        MonoTime end;
    };
    void setEnd(NodeId suspect, Suspicion& suspicion);

    std::map<NodeId, Suspicion> m_suspicions;
    std::set<std::pair<MonoTime, NodeId>> m_ends;
};

} // namespace ringmaster
