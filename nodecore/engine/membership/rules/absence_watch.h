// SPDX-License-Identifier: GPL-3.0-or-later
// Tracks which members are absent, as seen by this node and by the other members. Removals depend on it, both
// an operator's (removal_majority.h) and automatic ones (ringnode --auto-remove-after, off by default).
//
// Automatic removal: the living READY member with the smallest id removes a member that it has seen down for
// that long without interruption, if a majority of the ring's members agrees, including itself. The absent
// member counts in the ring's size. A member agrees if it has received no message from the absent one and has
// seen it down for longer than its own --auto-remove-after and that of the absent member. Each member has its
// own failure detection and votes for itself, and only members that answer have a vote. So the smaller side
// of a network partition has no majority, and in a ring of two no member is ever removed automatically. A
// vote counts only if it answers a question that is younger than `freshFor`, however long the two messages
// took.
//
// By then the absent member acknowledges nothing (acknowledge_lease.h). When it returns it gives back what it
// had acknowledged before (node/give_back.h). A limit of 10 minutes or more exceeds the restart of any
// machine.
//
// All times are read from this node's clock. Members tell each other durations, never points in time.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/wire/message.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace ringmaster {

class AbsenceWatch {
public:
    using Absence = wire::RingState::Absence;

    // A shorter absence may only be a restart, or a short network failure.
    static constexpr Duration leastRemoveAfter = std::chrono::seconds(10);
    // Maximum age of the question that a vote answers.
    static constexpr Duration freshFor = std::chrono::seconds(3);
    // After its vote a member grants the absent one no lease for this long. This exceeds freshFor even on the
    // slower clock, so no lease is granted while the vote counts.
    static constexpr Duration noLeaseAfterVote = std::chrono::seconds(5);

    // removeAfter: 0 if this node removes nobody and agrees to no automatic removal.
    explicit AbsenceWatch(Duration removeAfter)
        : m_removeAfter(removeAfter)
    {}

    // Forgets all other members.
    void setMembers(const std::vector<NodeId>& members);
    // Records SWIM's observation. ring: the ring's members at that moment.
    void observed(NodeId member, bool isDown, const std::vector<NodeId>& ring, MonoTime now);
    // A message from the member arrived, so its absence, if any, starts again.
    void heard(NodeId member, MonoTime now);
    // Records after how long an absence the member itself expects to be removed; 0: never.
    void expects(NodeId member, Duration removeAfter) { m_expected[member] = removeAfter; }

    // Records an observer's report. asked: when this node sent the question that the report answers. An
    // unasked report contains no votes, but cancels the vote on a member that is reachable again.
    void reported(NodeId observer, const std::vector<Absence>& absent, std::optional<MonoTime> asked);
    // The link with the observer is gone, so its report is outdated.
    void forget(NodeId observer) { m_reports.erase(observer); }
    // Returns what the observer last reported; nothing if it has not reported anything.
    std::optional<bool> seesUnreachable(NodeId observer, NodeId member) const;

    // Returns this node's report on these members and on all that are down. It votes only if it was asked.
    std::vector<Absence> ownReport(const std::set<NodeId>& unreachable, bool asked, MonoTime now);
    // Returns true if this node has not recently voted to remove the member.
    bool mayGrantLease(NodeId member, MonoTime now) const;

    // Returns true if the observer last reported the member as down.
    bool reportsDown(NodeId observer, NodeId member) const;
    // Returns true if a member has been absent for long enough, so that the others must be asked.
    bool isAsking(MonoTime now) const { return !longAbsent(now).empty(); }
    // Returns the members that have been down for long enough on this node; none if removeAfter is 0.
    std::vector<NodeId> longAbsent(MonoTime now) const;
    // Returns true if a majority agrees, both of the current ring and of the ring at the time the member was
    // lost. Otherwise a ring that has grown since could have a majority that the absent member knows nothing
    // of.
    bool isAgreed(NodeId member, NodeId self, const std::vector<NodeId>& ring, MonoTime now) const;
    Duration removeAfter() const { return m_removeAfter; }

private:
    struct Down {
        MonoTime since;
        std::vector<NodeId> ring; // at the time the member was lost
    };
    struct Report {
        std::set<NodeId> unreachable;
        std::set<NodeId> down; // subset of `unreachable`
        MonoTime asked;        // when this node sent the question
        std::set<NodeId> votes;
    };
    bool agrees(NodeId member, Duration downFor) const;
    bool isMajority(NodeId member, NodeId self, const std::vector<NodeId>& ring, MonoTime now) const;

    Duration m_removeAfter;
    std::map<NodeId, Down> m_down;
    std::map<NodeId, Duration> m_expected;
    std::map<NodeId, Report> m_reports; // by observer
    std::map<NodeId, MonoTime> m_voted;
};

} // namespace ringmaster
