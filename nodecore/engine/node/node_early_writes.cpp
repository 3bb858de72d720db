// SPDX-License-Identifier: GPL-3.0-or-later
// Node: forwarded requests that arrive before the node has its links.
//
// A peer forwards to this node as soon as their own link is up. The links with the key's other primaries
// follow within moments, so the request waits for them instead of missing its quorum.
#include "nodecore/engine/node/node_impl.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

namespace ringmaster {

namespace {

// Counted from the node's start. A primary that is down delays no request for longer.
constexpr Duration linksExpectedWithin = std::chrono::seconds(1);
constexpr Duration looksForLinksEvery = std::chrono::milliseconds(5);
// A request with less time left does not wait.
constexpr Duration timeToCoordinate = std::chrono::milliseconds(500);

} // namespace

bool Node::Impl::isTooEarly(const wire::ForwardRequest& write) const
{
    if (!m_isStarting || m_ports.clock.now() - m_began >= linksExpectedWithin ||
        std::chrono::milliseconds(write.budget.ms) <= timeToCoordinate)
        return false;
    const std::vector<NodeId>& primaries = ring().preferenceList(m_replica.slot(write.key));
    return std::ranges::any_of(m_membership.unreachableButAlive(), [&primaries](NodeId node) {
        return std::ranges::find(primaries, node) != primaries.end();
    });
}

// Takes the wait off the budget. If the node has stood still past that, the sender has given up.
void Node::Impl::handleLater(wire::ForwardRequest write, std::function<void(wire::ForwardRequest)> handle)
{
    const MonoTime since = m_ports.clock.now();
    m_timers.startAt(since + looksForLinksEvery, [this, since, write = std::move(write),
                                                  handle = std::move(handle)]() mutable {
        const auto waited = std::chrono::ceil<std::chrono::milliseconds>(m_ports.clock.now() - since);
        if (waited.count() >= write.budget.ms)
            return;
        write.budget.ms -= static_cast<quint32>(waited.count());
        handle(std::move(write));
    });
}

} // namespace ringmaster
