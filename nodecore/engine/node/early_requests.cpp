// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/early_requests.h"

#include "nodecore/engine/request/late_overwrites.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ringmaster {

namespace {

// The sender's link is younger than the node, so the sender confirms each overwrite that was held.
static_assert(EarlyRequests::linksExpectedWithin < LateOverwrites::doubtFor);

constexpr Duration looksForLinksEvery = std::chrono::milliseconds(10);

qsizetype bytesToHold(const wire::ForwardRequest& request)
{
    constexpr qsizetype overhead = 4096;
    return overhead + (request.content ? request.content->size() : 0);
}

} // namespace

bool EarlyRequests::shouldHold(const wire::ForwardRequest& request) const
{
    return isEarly(request, std::chrono::milliseconds(request.budget.ms)) &&
           m_heldBytes + bytesToHold(request) <= maxHeldBytes;
}

bool EarlyRequests::isEarly(const wire::ForwardRequest& request, Duration timeLeft) const
{
    if (m_ports.clock.now() >= m_holdsUntil || timeLeft <= timeToCoordinate)
        return false;
    const PeerDirectory& peers = m_ports.peers;
    const std::vector<NodeId>& primaries = peers.ring().preferenceList(m_ports.replica.slot(request.key));
    const int count = static_cast<int>(primaries.size());
    const int majority = majorityOf(primaries.size());
    const int needed = std::max({majority, peers.rings().replication().largerQuorum(), int{request.quorum},
                                 int{request.primaryQuorum}});
    return std::ranges::count_if(primaries, [&peers](NodeId node) { return peers.isReachable(node); }) <
           std::min(needed, count);
}

void EarlyRequests::hold(wire::ForwardRequest request, Handle handle)
{
    if (m_held.empty())
        releaseSoon();
    m_heldBytes += bytesToHold(request);
    const MonoTime deadline = m_ports.clock.now() + std::chrono::milliseconds(request.budget.ms);
    m_held.push_back({.request = std::move(request), .deadline = deadline, .handle = std::move(handle)});
}

void EarlyRequests::releaseSoon()
{
    m_ports.timers.startAt(std::min(m_ports.clock.now() + looksForLinksEvery, m_holdsUntil),
                           [this] { release(); });
}

void EarlyRequests::release()
{
    const MonoTime now = m_ports.clock.now();
    const auto due = std::ranges::stable_partition(
        m_held, [&](const Held& held) { return isEarly(held.request, held.deadline - now); });
    std::vector<Held> released(std::make_move_iterator(due.begin()), std::make_move_iterator(due.end()));
    m_held.erase(due.begin(), due.end());
    if (!m_held.empty())
        releaseSoon();
    for (Held& held : released) {
        m_heldBytes -= bytesToHold(held.request);
        const auto left = std::chrono::floor<std::chrono::milliseconds>(held.deadline - now).count();
        if (left <= 0)
            continue;
        held.request.budget.ms = static_cast<quint32>(left);
        held.handle(std::move(held.request));
    }
}

} // namespace ringmaster
