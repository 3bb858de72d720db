// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/key_turns.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

TimerId KeyTurns::after(Duration delay, std::function<void()> call) const
{
    return m_ports.timers.startAt(m_ports.clock.now() + delay, std::move(call));
}

// The timers make up for a lost message.
void KeyTurns::send(NodeId to, wire::Turn::Step step, const Key& key)
{
    if (to == m_ports.peers.self())
        after({}, [=, this] { handle(to, {step, key}); });
    else
        (void)m_ports.transport.send(to, wire::encode(wire::Turn{step, key}));
}

void KeyTurns::ask(const Key& key, Slot slot, std::function<void()> begin)
{
    const PeerDirectory& peers = m_ports.peers;
    const std::vector<NodeId>& primaries = peers.ring().preferenceList(slot);
    const auto leader =
        std::ranges::find_if(primaries, [&peers](NodeId node) { return peers.isReachable(node); });
    if (leader == primaries.end() || m_wishes.contains(key) ||
        (*leader != peers.self() && !m_ports.transport.isLinked(*leader))) {
        after({}, std::move(begin));
        return;
    }
    m_wishes.emplace(key,
                     Wish{*leader, std::move(begin), after(longestTurn, [this, key] { beginOwn(key); })});
    send(*leader, wire::Turn::Step::Ask, key);
}

void KeyTurns::beginOwn(const Key& key)
{
    if (const auto wish = m_wishes.find(key); wish != m_wishes.end() && wish->second.begin)
        std::exchange(wish->second.begin, nullptr)();
}

void KeyTurns::end(const Key& key)
{
    if (const auto wish = m_wishes.extract(key)) {
        m_ports.timers.cancel(wish.mapped().timer);
        send(wish.mapped().leader, wire::Turn::Step::End, key);
        if (wish.mapped().begin) // another caller still waits
            after({}, std::move(wish.mapped().begin));
    }
}

void KeyTurns::handle(NodeId from, const wire::Turn& message)
{
    if (message.step == wire::Turn::Step::Grant)
        return beginOwn(message.key);
    leave(message.key, from);
    if (message.step == wire::Turn::Step::End)
        return;
    std::deque<NodeId>& nodes = m_lines[message.key].nodes;
    nodes.push_back(from);
    if (nodes.size() == 1)
        grant(message.key);
}

void KeyTurns::grant(const Key& key)
{
    Line& line = m_lines.at(key);
    line.timer = after(longestTurn, [this, key, holder = line.nodes.front()] { leave(key, holder); });
    send(line.nodes.front(), wire::Turn::Step::Grant, key);
}

// The writes that have waited go between two turns.
void KeyTurns::leave(const Key& key, NodeId node)
{
    const auto found = m_lines.find(key);
    if (found == m_lines.end())
        return;
    Line& line = found->second;
    const bool hadTurn = line.nodes.front() == node;
    std::erase(line.nodes, node);
    if (!hadTurn)
        return;
    m_ports.timers.cancel(line.timer);
    const auto writes = std::exchange(line.writes, {});
    if (line.nodes.empty())
        m_lines.erase(found);
    else
        grant(key);
    for (const auto& held : writes) {
        m_ports.timers.cancel(held->timer);
        if (held->release)
            std::exchange(held->release, nullptr)();
    }
}

// By timers: a client's callback must not be called in the middle of a change of the membership.
void KeyTurns::linkLost(NodeId node)
{
    for (const auto& line : m_lines)
        after({}, [this, node, key = line.first] { leave(key, node); });
    for (const auto& wish : m_wishes) {
        if (wish.second.leader == node)
            after({}, [this, key = wish.first] { beginOwn(key); });
    }
}

bool KeyTurns::isInTheWay(NodeId origin, const Key& key, Precondition condition) const
{
    constexpr qsizetype mostHeldBytes = qsizetype{16} * 1024 * 1024;
    const auto line = m_lines.find(key);
    return line != m_lines.end() && m_heldBytes < mostHeldBytes &&
           (line->second.nodes.front() != origin || condition == Precondition::None);
}

void KeyTurns::holdBack(const Key& key, qsizetype bytes, Duration timeLeft,
                        std::function<void(Duration)> write)
{
    constexpr qsizetype overhead = 4096;
    m_heldBytes += bytes + overhead;
    const auto held = std::make_shared<HeldWrite>();
    held->release = [this, bytes, since = m_ports.clock.now(), write = std::move(write)] {
        m_heldBytes -= bytes + overhead;
        write(m_ports.clock.now() - since);
    };
    held->timer = after(timeLeft / 2, [held] { std::exchange(held->release, nullptr)(); });
    m_lines.at(key).writes.push_back(held);
}

} // namespace ringmaster
