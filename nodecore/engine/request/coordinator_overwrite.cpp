// SPDX-License-Identifier: GPL-3.0-or-later
// Coordinator: overwrites whose coordinator may have missed writes. The key is read first, and the overwrite
// carries the context of that read. See missed_writes.h, and catch_up.h for counters, sets and maps.
#include "nodecore/engine/request/catch_up.h"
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

// The answer to an overwrite holds little more than its value, so the size of the own copy does not matter.
bool Coordinator::tryForwardOverwrite(PendingWrite& write)
{
    const PutRequest& request = write.request;
    return request.replacesAll && request.precondition == Precondition::None && write.hasSmallBody() &&
           !validateQuorums(m_ports.peers, request.options, "w") && !mustReadBeforeForwarding(request) &&
           m_forwarder.tryForwardAtOnce(write);
}

bool Coordinator::mustReadBeforeMinting(const PutRequest& request)
{
    if (!isUnreadOverwrite(request))
        return false;
    m_missed.suspectOwnCopies(m_timers.lastStall(m_ports.clock.now()));
    return m_missed.mayHaveMissedHere(m_ports.peers.self(), primariesOf(m_ports, request.key));
}

bool Coordinator::mustReadBeforeForwarding(const PutRequest& request) const
{
    if (!isUnreadOverwrite(request))
        return false;
    const NodeId first = primariesOf(m_ports, request.key).front();
    return m_ports.peers.isReachable(first) && m_missed.mayHaveMissedAt(first, m_ports.clock.now());
}

// A failed read does not fail the write, which needs only W nodes. So the read gets half of the time.
GetRequest Coordinator::readBefore(const PendingWrite& write) const
{
    const PutRequest& request = write.request;
    const int quorum = primariesToRead(m_ports.peers, primariesOf(m_ports, request.key));
    return {.key = request.key,
            .options = {.quorum = quorum,
                        .primaryQuorum = quorum,
                        .sloppy = request.options.sloppy,
                        .timeout = (write.time.deadline - m_ports.clock.now()) / 2},
            .asksAll = true};
}

void Coordinator::catchUpAndWrite(PendingWrite&& write)
{
    const CatchUp need = catchUpFor(m_ports, write.request);
    if (need == CatchUp::Needless)
        return writeIfAwaited(std::move(write));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    get(readBefore(*waiting), [this, waiting, need](const RequestResult<GetResponse>& read) {
        if (!read && need == CatchUp::Required)
            return waiting->fail(notCaughtUp(read.error()));
        if (read)
            waiting->request.priorRead = m_priorReads.add(waiting->request.key, read->siblings);
        writeIfAwaited(std::move(*waiting));
    });
}

void Coordinator::readBeforeOverwrite(PendingWrite&& write, WriteStep next)
{
    GetRequest read = readBefore(write);
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    get(std::move(read), [waiting, next = std::move(next)](const RequestResult<GetResponse>& present) {
        // Nobody is shown the siblings, so their size does not matter.
        const ReadLimits limits{.valueBytes = std::numeric_limits<qsizetype>::max()};
        if (present)
            waiting->request.context = readView(present->siblings, limits).context;
        next(std::move(*waiting));
    });
}

} // namespace ringmaster
