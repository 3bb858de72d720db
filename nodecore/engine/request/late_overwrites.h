// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a forwarded overwrite from running after its client was told that it failed.
//
// A node gives up on a silent coordinator, but the write still waits in the link. An overwrite names no
// versions, so it would later replace whatever the client has written since. After a sign of delay the
// coordinator therefore asks whether the write is still awaited, after its reads of the key. A deadline
// cannot do this: the other node gives up earlier, and the age of a message is only an estimate.
//
// A needless doubt costs a round trip, and fails the write if each one takes answerHoldsFor or more.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/request/operation.h"

#include <QCache>

#include <functional>
#include <map>

namespace ringmaster {

class LateOverwrites {
public:
    // Long enough to read what has queued up in the links.
    static constexpr Duration doubtFor = std::chrono::seconds(2);
    // A node that has heard the question does not take its sender for silent before this time has passed.
    static constexpr Duration answerHoldsFor = std::chrono::seconds(1);

    using Verdict = std::function<void(RequestResult<void>)>;

    LateOverwrites(OperationPorts ports, Timers& timers);

    // Messages may have been held up until now.
    void noticeDelay();
    bool isInDoubt(const ForwardedBy& origin, OperationTime time) const;
    // Calls verdict exactly once, by the deadline and possibly at once.
    void confirm(const ForwardedBy& origin, MonoTime deadline, Verdict verdict);
    void answered(NodeId from, const wire::ForwardCheck& answer);
    void linkLost(NodeId node);

    // A delete that finds no value leaves no tombstone, whose stamp would refuse a late overwrite.
    void noteNeedlessDelete(const PutRequest& write);
    bool isOvertakenByDelete(const PutRequest& write) const;

private:
    struct Question {
        Verdict verdict;
        TimerId deadline;
        MonoTime askedAt = {};
    };

    void ask(const ForwardedBy& origin);
    void end(ForwardedBy origin, RequestResult<void> result);
    RequestResult<void> refusal(ErrorCode code) const;

    OperationPorts m_ports;
    Timers& m_timers;
    MonoTime m_delayedAt;
    std::map<ForwardedBy, Question> m_questions;
    QCache<size_t, Stamp> m_needlessDeletes{65'536}; // by the hash of the key
};

} // namespace ringmaster
