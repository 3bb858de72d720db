// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the items for each node until the end of the turn, so that many keys share a message.
#pragma once

#include "nodecore/engine/strict/ports.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace ringmaster::strict {

template <class Message>
class Outbox {
public:
    // send: is called from a timer, so never in the middle of the code that adds an item.
    Outbox(const Ports& ports, std::function<void(NodeId, Message)> send)
        : m_ports(ports)
        , m_send(std::move(send))
    {}

    void add(NodeId to, typename Message::Item item)
    {
        if (m_waiting.empty())
            m_ports.after({}, [this] { flush(); });
        m_waiting[to].push_back(std::move(item));
    }

    bool holds(const Key& key) const
    {
        return std::ranges::any_of(m_waiting, [&key](const auto& entry) {
            return std::ranges::count(entry.second, key, &Message::Item::key) > 0;
        });
    }

private:
    void flush()
    {
        constexpr qsizetype enoughBytes = qsizetype{256} * 1024;
        for (auto& [to, items] : std::exchange(m_waiting, {})) {
            for (auto next = items.begin(); next != items.end();) {
                Message message;
                for (qsizetype bytes = 0;
                     next != items.end() && bytes < enoughBytes && message.items.size() < wire::maxVoteItems;
                     ++next) {
                    bytes += next->set.size();
                    if constexpr (requires { next->copy; })
                        bytes += next->copy.size();
                    message.items.push_back(std::move(*next));
                }
                m_send(to, std::move(message));
            }
        }
    }

    const Ports& m_ports;
    std::function<void(NodeId, Message)> m_send;
    std::map<NodeId, std::vector<typename Message::Item>> m_waiting;
};

} // namespace ringmaster::strict
