// SPDX-License-Identifier: GPL-3.0-or-later
// Simulates the removal of a member that is down or cut off. The member may return at any time, and operators
// may cancel the removal.
//
// Its disk counts as the one that a run may lose, so writes with W >= 2 must survive.
//
// The members may also remove it automatically (--auto-remove-after), and a new node may take over its tokens
// (--replace).
#pragma once

#include "tests/sim/fault.h"
#include "tests/sim/judges.h"
#include "tests/sim/trace.h"
#include "tests/support/virtual_cluster.h"

#include <map>

namespace ringmaster::sim {

struct RemovalAct {
    enum class Kind {
        Kill,    // kills the member
        Restart, // restarts the member, unless it knows that it is REMOVED
        Remove,  // asks the other members in turn until one starts the removal
        Cancel,  // asks all members in turn to cancel the removal
    };
    Kind kind = Kind::Remove;
    Duration when{0}; // since the start of the clients
    int firstAsked = 0;
};

struct Removal {
    int member = 0;
    bool isForGood = false;       // killed; restarts only if its removal is cancelled
    std::optional<Fault> cut;     // instead of a Kill
    std::vector<RemovalAct> acts; // sorted by time
    std::optional<Duration> replacementStarts;
};

Removal drawRemoval(int nodes, Duration within, SeededRandom& random);
// Draws the removal of another member, which returns and hands over its data.
Removal drawOtherRemoval(const Removal& one, int nodes, Duration within, SeededRandom& random);
// Replaces the acts of both removals: the members are killed together, and two operators ask for their
// removals at the same moment. The members return late, or when the faults heal.
void makeSimultaneous(Removal& one, Removal& other, int nodes, Duration within, SeededRandom& random);
// Draws an absence that is long enough for an automatic removal.
Removal drawAbsence(int nodes, Duration longerThan, SeededRandom& random);
QString describe(const Removal& removal);

class RemovalActor {
public:
    // All arguments must outlive this object, and this object must outlive the events in the cluster's queue.
    // ended: called when a node's process has ended.
    RemovalActor(VirtualCluster& cluster, const std::optional<Removal>& removal, const History& history,
                 Trace& trace, std::function<void(int node)> ended);

    void begin();
    // Called when the faults heal: restarts the member or, if it is gone for good, repeats the request to
    // remove it until it is REMOVED.
    void heal();
    // True if the node must not be restarted now.
    bool mustStayDown(int node) const;
    // The nodes that ended because they learned that they are REMOVED, each with its Handover::completed.
    const std::map<int, int>& over() const { return m_over; }
    // The step of the history at which the member's removal or replacement first began.
    std::optional<int> began() const { return m_began; }
    // True if any node ever saw a member as REMOVED, even if the removal was cancelled later.
    bool anyWasRemoved() const { return m_anyWasRemoved; }

private:
    void act(const RemovalAct& act);
    void kill();
    void startReplacement();
    bool ask(const RemovalAct& act);
    void lookWhoIsRemoved();
    bool somebodyIsRemoved() const;
    void insist(int tries);
    bool isRemovedForAll() const;
    void say(const QString& what);

    VirtualCluster& m_cluster;
    const std::optional<Removal>& m_removal;
    const History& m_history;
    Trace& m_trace;
    std::function<void(int)> m_ended;
    bool m_isHealed = false;
    bool m_isAway = false; // killed
    std::optional<int> m_began;
    std::map<int, int> m_over;
    bool m_anyWasRemoved = false;
    int m_looks = 0;
    bool m_isCancelled = false; // by an operator
};

} // namespace ringmaster::sim
