// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a read-modify-write from starving on a busy key.
//
// Conditional writes are decided at the key's first reachable primary, whose own clients win nearly every
// race. So a node that has lost one asks that primary for a turn, during which other writes of the key wait
// there. Turns only delay writes, and never past half of their time. No guarantee rests on them.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/request/operation.h"

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace ringmaster {

class KeyTurns {
public:
    static constexpr Duration longestTurn = std::chrono::milliseconds(1500);

    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        const PeerDirectory& peers;
    };
    explicit KeyTurns(const Ports& ports)
        : m_ports(ports)
    {}

    // Calls `begin` when it is this node's turn, or when waiting is of no use. Callers that overlap share one
    // turn, until the first of them calls end().
    void ask(const Key& key, Slot slot, std::function<void()> begin);
    void end(const Key& key);

    // True if a write that a client of `origin` has sent must go through holdBack().
    bool isInTheWay(NodeId origin, const Key& key, Precondition condition) const;
    void holdBack(const Key& key, qsizetype bytes, Duration timeLeft,
                  std::function<void(Duration waited)> write);

    void handle(NodeId from, const wire::Turn& message);
    void linkLost(NodeId node);

private:
    struct Wish {
        NodeId leader;
        std::function<void()> begin; // null once called
        TimerId timer;
    };
    struct HeldWrite {
        std::function<void()> release; // null once called
        TimerId timer = {};
    };
    struct Line {
        std::deque<NodeId> nodes; // the first one has the turn
        std::vector<std::shared_ptr<HeldWrite>> writes;
        TimerId timer = {};
    };

    void send(NodeId to, wire::Turn::Step step, const Key& key);
    void beginOwn(const Key& key);
    void grant(const Key& key);
    void leave(const Key& key, NodeId node);
    TimerId after(Duration delay, std::function<void()> call) const;

    Ports m_ports;
    std::map<Key, Wish> m_wishes;
    std::map<Key, Line> m_lines;
    qsizetype m_heldBytes = 0;
};

} // namespace ringmaster
