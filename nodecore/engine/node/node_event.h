// SPDX-License-Identifier: GPL-3.0-or-later
// Events inside a node as one variant. The node publishes each event once, to its log and to its observer.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/base/key.h"
#include "nodecore/engine/request/quorum_report.h"
#include "nodecore/engine/request/request_trace.h"

#include <QString>

#include <variant>

namespace ringmaster {

// A member's record or reachability changed.
struct MembersChanged {};
// The current ring or the next ring changed.
struct RingChanged {};
// Returns "get", "put" or "delete".
const char* nameOfKind(RequestTrace::Kind kind);

// The node answered a client's request.
struct RequestFinished {
    RequestTrace::Kind kind = RequestTrace::Kind::Get;
    Key key;
    bool ok = false;
    Duration took{0};
    QuorumReport quorum;
    CorrelationId correlation = {};
};
// The store contradicts itself. The program must end and must not use any of the data.
struct StoreDamaged {
    QString reason;
};
// This node began to remove a member that was down for longer than the cluster allows.
struct AbsentMemberRemoved {
    NodeId member;
    QString name;
    Duration absent{0};
};
// Hints were delivered to their owner.
struct HintsReturned {
    NodeId owner;
    quint64 hints = 0;
};

using NodeEvent = std::variant<MembersChanged, RingChanged, RequestFinished, StoreDamaged,
                               AbsentMemberRemoved, HintsReturned>;

// Logs StoreDamaged and AbsentMemberRemoved, and RequestFinished for debugging. The other events are logged
// with more detail where they happen.
void logEvent(const NodeEvent& event, Log& log);

// Receives each event on the node's thread during the node's work, so it must not call the node.
class NodeObserver {
public:
    virtual ~NodeObserver() = default;
    virtual void happened(const NodeEvent& /*event*/) {}
};

// Sends each event to the log and to the observer.
struct NodePublisher {
    Log& log;
    NodeObserver& observer;

    void publish(const NodeEvent& event) const
    {
        logEvent(event, log);
        observer.happened(event);
    }
};

} // namespace ringmaster
