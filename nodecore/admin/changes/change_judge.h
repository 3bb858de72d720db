// SPDX-License-Identifier: GPL-3.0-or-later
// Decides from repeated looks at a cluster how one change of the ring has ended. Pure; the time is passed in.
#pragma once

#include "nodecore/protocol/answers/ring_change.h"

namespace ringmaster {

enum class ChangeEnd {
    Done,
    Cancelled,   // the member is in its previous state
    Interrupted, // nobody looks any more; the change continues
    NotReported, // no node reports the change
};

class ChangeJudge {
public:
    // What one look has shown.
    struct Sight {
        ApiWord<MemberState> state; // of the member that changes; empty if it is unknown
        bool isUnderWay = false;    // some node reports the change
        bool isRingReached = true;  // all nodes have the ring that the change leads to
    };

    // A change is visible as soon as its node has stored it; after this time it counts as lost.
    static constexpr qint64 notReportedAfterMs = 15'000;

    // endState: of the member, once the change is complete.
    explicit ChangeJudge(MemberState endState)
        : m_endState(endState)
    {}

    bool wasUnderWay() const { return m_wasUnderWay; }
    // sinceBegunMs: monotonic. std::nullopt: the change goes on.
    std::optional<ChangeEnd> judge(const Sight& seen, qint64 sinceBegunMs)
    {
        const bool isThere = seen.state == m_endState && seen.isRingReached;
        if (!seen.isUnderWay && isThere)
            return ChangeEnd::Done;
        if (!seen.isUnderWay && m_wasUnderWay && seen.state != m_endState)
            return ChangeEnd::Cancelled;
        if (!seen.isUnderWay && sinceBegunMs - m_lastUnderWayMs > notReportedAfterMs)
            return m_wasUnderWay ? ChangeEnd::Cancelled : ChangeEnd::NotReported;
        m_wasUnderWay = m_wasUnderWay || seen.isUnderWay;
        if (seen.isUnderWay)
            m_lastUnderWayMs = sinceBegunMs;
        return std::nullopt;
    }

private:
    MemberState m_endState;
    bool m_wasUnderWay = false;
    qint64 m_lastUnderWayMs = 0;
};

} // namespace ringmaster
