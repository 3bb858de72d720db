// SPDX-License-Identifier: GPL-3.0-or-later
// Removals of absent members, by an operator or automatically (--auto-remove-after): starting, cancelling and
// ending them, and writing off data that a removed member may still hold.
//
// Several members see a removal at the same time. Exactly one of them ends it, and one that still waits for
// data may cancel it; see rules/removal_vetoes.h. Removals end only if their consequences are
// still those that were accepted; see rules/removal_limit.h.
#pragma once

#include "nodecore/engine/membership/changes/change_objections.h"
#include "nodecore/engine/membership/rules/removal_limit.h"
#include "nodecore/engine/membership/rules/removal_vetoes.h"

#include <functional>

namespace ringmaster {

class Removals {
public:
    struct Events {
        // A removal was refused because votes are missing. Ask all members what they see, for the next
        // attempt.
        std::function<void()> askForVotes;
        std::function<void(NodeId, Duration absent)> removing; // an automatic removal has begun
    };

    // All references must outlive this object. mayReturn: time after which an absent removed member is
    // written off.
    Removals(Duration mayReturn, MemberRecords& records, const ClusterPicture& picture,
             const Absences& absences, const ChangeObjections& objections, const Clock& clock, Log& log,
             Events events)
        : m_mayReturn(mayReturn)
        , m_records(records)
        , m_picture(picture)
        , m_absences(absences)
        , m_objections(objections)
        , m_clock(clock)
        , m_log(log)
        , m_events(std::move(events))
    {}

    // See RingChangeService.
    [[nodiscard]] Result<void> remove(NodeId member, Force force);
    [[nodiscard]] Result<void> cancel(NodeId member);
    [[nodiscard]] Result<void> writeOff(NodeId member);

    // Call this whenever the rings, or the progress of a ring change, may have changed.
    void refreshVetoes();
    // Call the following functions periodically.
    void cancelForReturnedMembers();
    void cancelExcessRemoval();
    void removeLongAbsent();
    void writeOffLongAbsent();
    // Ends the removals if this node is responsible for that. Call it when every receiving node has its data.
    void finish();

private:
    [[nodiscard]] Result<void> judge(const Member& found) const;
    [[nodiscard]] Result<RemovalLimit> limitFor(const Member& member, Force force) const;
    const std::optional<ExcessRemoval>& excessRemoval();
    // Returns the reachable member that ends removals.
    NodeId finisher() const;
    bool isReadyToFinish(const std::vector<Member>& gone) const;

    Duration m_mayReturn;
    MemberRecords& m_records;
    const ClusterPicture& m_picture;
    const Absences& m_absences;
    const ChangeObjections& m_objections;
    const Clock& m_clock;
    Log& m_log;
    Events m_events;
    RemovalVetoes m_vetoes;
    std::optional<ExcessRemoval> m_excess;
    quint64 m_excessFoundIn = 0;               // digest of the member table
    std::map<NodeId, MonoTime> m_awaitedSince; // removed members that may give back data but are unreachable
};

} // namespace ringmaster
