// SPDX-License-Identifier: GPL-3.0-or-later
// Many SwimDetectors in one thread and in virtual time, with a simulated membership. A run is determined by
// its seed.
#pragma once

#include "nodecore/engine/membership/swim/detector.h"
#include "tests/support/virtual_datagrams.h"

namespace ringmaster {

class VirtualSwim {
public:
    // Called when an observer changes its opinion of a member.
    using Watcher = std::function<void(int observer, int member, SwimState state)>;

    VirtualSwim(int nodes, quint64 seed, SwimRules rules = {});
    ~VirtualSwim();

    int size() const { return static_cast<int>(m_nodes.size()); }
    // Adds a node that knows the members known to `sponsor`. The sponsor spreads the news; each node that
    // hears it has the new member's record one round trip later.
    int join(int sponsor);
    void kill(int i);
    // Starts the node again. It knows the members but has lost its incarnation.
    void restart(int i);
    // Freezes the node, with its timers, until resume().
    void starve(int i);
    void resume(int i);
    bool isUp(int i) const;
    // Turns the TCP links between nodes on or off. Initially off.
    void setLinks(bool on) { m_hasLinks = on; }
    void breakLinks(int i);

    SwimDetector& detector(int i);
    QString address(int i) const;
    NodeId id(int i) const;
    SwimState stateOf(int observer, int member) { return detector(observer).stateOf(id(member)); }
    bool allHold(int member, SwimState state);
    // Spreads news from node i; countInformed() returns how many nodes have it.
    void tell(int i, quint64 version);
    int countInformed(quint64 version) const;

    VirtualDatagrams& network() { return m_network; }
    EventQueue& queue() { return m_queue; }
    void watch(Watcher watcher) { m_watcher = std::move(watcher); }
    void runFor(Duration duration) { m_queue.runFor(duration); }
    [[nodiscard]] bool runUntil(const std::function<bool()>& condition, Duration limit)
    {
        return m_queue.runUntil(condition, limit);
    }

private:
    struct Machine;
    void add(const std::vector<int>& known);
    void boot(int i, const std::vector<int>& known);
    SwimDetector::Events eventsOf(int i);
    void newsCame(int i, const SwimNews& news);
    void wakeLater(int i);
    void sendOverLink(int from, NodeId to, const QByteArray& bytes);

    SwimRules m_rules;
    EventQueue m_queue;
    SeededRandom m_random;
    VirtualDatagrams m_network;
    std::vector<std::unique_ptr<Machine>> m_nodes;
    Watcher m_watcher;
    bool m_hasLinks = false;
};

} // namespace ringmaster
