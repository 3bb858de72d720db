// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: overwrites whose coordinator may have missed writes. The key is read first, and the overwrite
// carries the context of that read. See missed_writes.h.
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/version/read_view.h"

#include <algorithm>
#include <limits>

namespace ringmaster {

namespace {

// A conditional write reads the key in any case. An overwrite with a context follows a read.
bool isUnreadOverwrite(const PutRequest& request)
{
    return request.replacesAll && request.precondition == Precondition::None && request.context.isEmpty();
}

// Any N - W + 1 primaries include one that has acknowledged a write, unless fallbacks stood in for it.
int primariesToRead(const PeerDirectory& peers, const std::vector<NodeId>& primaries)
{
    const auto reachable =
        std::ranges::count_if(primaries, [&](NodeId node) { return peers.isReachable(node); });
    const auto overlapping = std::ssize(primaries) - peers.rings().replication().writeQuorum + 1;
    return static_cast<int>(std::max<ptrdiff_t>(1, std::min(reachable, overlapping)));
}

} // namespace

const std::vector<NodeId>& Coordinator::primariesOf(const Key& key) const
{
    return m_ports.peers.ring().preferenceList(m_ports.replica.slot(key));
}

bool Coordinator::mustReadBeforeMinting(const PutRequest& request)
{
    if (!isUnreadOverwrite(request))
        return false;
    m_missed.suspectOwnCopies(m_timers.lastStall(m_ports.clock.now()));
    return m_missed.mayHaveMissedHere(m_ports.peers.self(), primariesOf(request.key));
}

bool Coordinator::mustReadBeforeForwarding(const PutRequest& request) const
{
    if (!isUnreadOverwrite(request))
        return false;
    const NodeId first = primariesOf(request.key).front();
    return m_ports.peers.isReachable(first) && m_missed.mayHaveMissedAt(first, m_ports.clock.now());
}

// A failed read does not fail the write, which needs only W nodes. So the read gets half of the time.
void Coordinator::readBeforeOverwrite(PutRequest request, OperationTime time, PutCallback done,
                                      LargeRequests::Permit permit, BeginWrite begin)
{
    const int quorum = primariesToRead(m_ports.peers, primariesOf(request.key));
    GetRequest read{.key = request.key,
                    .options = {.quorum = quorum,
                                .primaryQuorum = quorum,
                                .sloppy = request.options.sloppy,
                                .timeout = (time.deadline - m_ports.clock.now()) / 2},
                    .trace = isUntraced(request.trace) ? request.trace : TraceId(), // lets it join a batch
                    .asksAll = true};
    const auto held = std::make_shared<LargeRequests::Permit>(std::move(permit));
    get(std::move(read), [request = std::move(request), done = std::move(done), held,
                          begin = std::move(begin)](const RequestResult<GetResponse>& present) mutable {
        // Nobody is shown the siblings, so their size does not matter.
        const ReadLimits limits{.valueBytes = std::numeric_limits<qsizetype>::max()};
        if (present)
            request.context = readView(present->siblings, limits).context;
        begin(std::move(request), std::move(done), std::move(*held));
    });
}

} // namespace ringmaster
