// SPDX-License-Identifier: GPL-3.0-or-later
// Takes each call to the key's leader: the first primary that answers this node in time, and reaches a
// majority. Any node could decide, but two that do so at once outbid each other.
//
// A write goes to the next primary only if the previous one has said that it wrote nothing.
#pragma once

#include "nodecore/engine/strict/call.h"
#include "nodecore/engine/strict/ports.h"

#include <functional>
#include <map>
#include <utility>

namespace ringmaster::strict {

class Router {
public:
    // lead: decides the call on this node.
    Router(const Ports& ports, std::function<void(CallPtr)> lead)
        : m_ports(ports)
        , m_lead(std::move(lead))
    {}

    void route(const CallPtr& call);
    // Also for a read, which then waits behind the leader's running decision.
    void routeToLeader(const CallPtr& call) { tryLeaders(call, 0); }
    void handle(NodeId from, wire::LeadRequest request);
    void handle(NodeId from, const wire::LeadReply& reply);
    // Returns false unless the question is about a call that this node has forwarded, and still awaits.
    bool answerCheck(NodeId from, wire::RequestId id) const;
    void linkLost(NodeId node);
    // True if a call that was forwarded to the node waits for its answer.
    bool hasForwardedTo(NodeId node) const;

private:
    struct Forwarded {
        CallPtr call;
        NodeId to;
        size_t rank = 0; // of that node among the primaries
        quint64 subject = 0;
        MonoTime sent;
    };

    void tryLeaders(const CallPtr& call, size_t first);
    bool mayLead(NodeId primary, const Call& call) const;
    bool hasReachableAfter(const Call& call, size_t index) const;
    void forward(const CallPtr& call, NodeId leader, size_t rank);
    // Answers the call, or takes it to the next primary.
    void endAttempt(const CallPtr& call, size_t rank, RequestResult<PutResponse> result);
    void giveUp(wire::RequestId id, ErrorCode code, const QString& whatHappened);

    const Ports& m_ports;
    std::function<void(CallPtr)> m_lead;
    std::map<wire::RequestId, Forwarded> m_forwarded;
};

} // namespace ringmaster::strict
