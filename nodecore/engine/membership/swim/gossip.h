// SPDX-License-Identifier: GPL-3.0-or-later
// A queue of updates to spread. They are appended to datagrams that are sent anyway, least often sent ones
// first, and each is sent a limited number of times.
//
// For each member there is at most one update of its state and one of its record. A newer update replaces the
// older one and starts again.
#pragma once

#include "nodecore/engine/membership/swim/message.h"

#include <map>
#include <utility>

namespace ringmaster {

class SwimGossip {
public:
    void add(const SwimUpdate& update);
    void forget(NodeId member);
    bool isEmpty() const { return m_queue.empty(); }
    size_t size() const { return m_queue.size(); }

    // Appends updates that fit into `room` bytes and SwimMessage::maxUpdates, and counts them as sent.
    // Removes updates that were sent `limit` times.
    void take(std::vector<SwimUpdate>& into, qsizetype room, int limit);

private:
    struct Order {
        int told = 0;
        quint64 number = 0; // newest first
        friend bool operator<(const Order& a, const Order& b)
        {
            return a.told != b.told ? a.told < b.told : a.number > b.number;
        }
    };
    using Subject = std::pair<NodeId, bool>; // the second value is true for news

    std::map<Order, SwimUpdate> m_queue;
    std::map<Subject, Order> m_places;
    quint64 m_lastNumber = 0;
};

} // namespace ringmaster
