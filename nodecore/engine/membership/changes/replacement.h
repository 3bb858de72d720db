// SPDX-License-Identifier: GPL-3.0-or-later
// A node that takes over the tokens of a member that is gone (--replace).
//
// This removes the replaced member, so it needs the same as a removal: a majority of the ring's members
// cannot reach that member, and an operator's --force if it holds the only copy of some slots. Only this node
// decides about the replacement, and it gives up if any member reaches the replaced one again before the end.
#pragma once

#include "nodecore/engine/membership/changes/change_objections.h"

namespace ringmaster {

class Replacement {
public:
    // replaced: the member's name; empty if this node replaces nobody. All references must outlive this
    // object.
    Replacement(const QString& replaced, MemberRecords& records, const ClusterPicture& picture,
                const Absences& absences, const ChangeObjections& objections, Log& log)
        : m_replaced(replaced)
        , m_records(records)
        , m_picture(picture)
        , m_absences(absences)
        , m_objections(objections)
        , m_log(log)
    {}

    bool isWanted() const { return !m_replaced.isEmpty(); }
    bool isPending() const; // wanted and not complete yet
    // Returns the ring member to be replaced, null if there is none.
    const Member* replaced() const;
    // Returns why the tokens are not taken over; empty if nothing prevents it.
    const QString& waitsBecause() const { return m_waitsBecause; }

    // Starts the replacement on an operator's request; force applies to all of it. Returns Conflict, with the
    // reason, if it cannot begin.
    [[nodiscard]] Result<void> ask(Force force);
    // Returns true if the tokens may be taken now. Otherwise waitsBecause() has the reason, and this node may
    // become STANDBY.
    bool mayBegin();
    // Returns true if the replacement may end now. This node becomes STANDBY if it would lose data that no
    // operator has given up.
    bool mayFinish();
    // Call this periodically.
    void cancelIfReplacedReturned();

private:
    [[nodiscard]] Result<void> judge() const;
    [[nodiscard]] Result<void> refuseReachableMember() const;
    bool isForcedFor(NodeId gone) const;
    void standBy(const QString& why);

    QString m_replaced;
    MemberRecords& m_records;
    const ClusterPicture& m_picture;
    const Absences& m_absences;
    const ChangeObjections& m_objections;
    Log& m_log;
    Force m_force = Force::No;
    QString m_waitsBecause;
};

} // namespace ringmaster
