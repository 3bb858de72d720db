// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the rounds for one key. Calls that arrive during a decision wait, and share the next one, in their
// order.
//
// Reads alone take one round, which promises nothing. Anything else takes a prepare and, unless nothing
// changes, an accept. For an ordinary key a majority must also learn the result before the answers, because
// its ordinary reads see no votes. A failed round begins again after a random pause, until the calls'
// deadlines.
#pragma once

#include "nodecore/engine/strict/acceptor.h"
#include "nodecore/engine/strict/decision.h"
#include "nodecore/engine/strict/spared_voters.h"
#include "nodecore/engine/strict/tally.h"

#include <functional>
#include <list>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace ringmaster::strict {

class Proposer {
public:
    struct Context {
        const Ports& ports;
        Voter& voter;
        Outbox<wire::VoteRequest>& outbox;
        std::function<void(const Key&)> idle; // must not destroy the proposer before it returns
        std::function<void(const Key&, std::span<NodeId>)> sortBySpeed;
        MonoTime lastLoss;                  // see Author
        mutable MonoTime asksAllUntil = {}; // after a voter was slow
    };

    Proposer(const Context& context, Key key)
        : m_context(context)
        , m_key(std::move(key))
    {}
    Q_DISABLE_COPY_MOVE(Proposer)
    ~Proposer() = default;

    void add(CallPtr call);
    // clock: nothing if the voter's program reports none; this node's clock then stands in.
    void handle(NodeId from, const wire::VoteReply::Item& reply, std::optional<WallTime> clock);
    void linkLost(NodeId node);
    // An idle proposer has no calls and no timers.
    bool isIdle() const { return !m_isRunning; }
    // Calls resume when the running decision has ended, or has taken too long. The next decision begins after
    // what `resume` writes. REQUIRES: !isIdle()
    void afterDecision(std::function<void()> resume);

private:
    bool isSettling() const;
    void begin();
    void takeWaiting();
    void query(wire::Phase phase);
    void ask(wire::VoteRequest::Item request);
    void spareVoters();
    void askVoters(Duration patience);
    void askSpared();
    void repeatAfter(Duration patience);
    void take(const wire::VoteReply::Item& reply);
    [[nodiscard]] bool mergeCopies();
    void evaluate();
    bool isBypassed(NodeId voter) const;
    Clocks heardClocks() const;
    bool needsFurtherClocks() const;
    void endRound();
    void answerReads();
    void propose();
    void tellOutcome(wire::RequestId round);
    void conclude();
    void retryOnFullDisks(std::vector<NodeId> refusers);
    void retryLater();
    void endDecision();

    void answer(Call& call, RequestResult<PutResponse> result);
    void fail(Call& call, Error why);
    void failAll(const Error& why);
    void deadlinePassed(Call& call);
    Error noMajority(ErrorCode code) const;
    void note(TraceEvent event, NodeId node, const QString& problem = {}) const;
    void setTimer(Duration delay, std::function<void()> call);

    const Context& m_context;
    const Ports& m_ports = m_context.ports;
    const Key m_key;
    const Slot m_slot = m_ports.replica.slot(m_key);
    std::list<CallPtr> m_waiting;
    std::vector<std::shared_ptr<std::function<void()>>> m_afterDecision; // each is null once called
    bool m_isRunning = false;
    bool m_isOrdinary = false;
    TimerId m_timer;

    Decision m_decision;
    MonoTime m_began;
    int m_failures = 0;
    std::optional<MonoTime> m_refusedSince; // by full disks
    std::vector<NodeId> m_soleVoters;       // of the next prepare; empty: all vote
    SparedVoters m_spared;
    bool m_awaitsClocks = false;
    Decision::Prepared m_prepared;
    QByteArrayList m_copies; // of an ordinary key: those that differ among the voters
    Decision::Outcome m_outcome;
    wire::VoteRequest::Item m_request{{}, m_key}; // of the running round; without an id if there is none
    Tally m_tally;
};

} // namespace ringmaster::strict
