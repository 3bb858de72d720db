// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/stop_notices.h"

#include <algorithm>

namespace ringmaster {

void StopNotices::announce()
{
    if (!std::exchange(m_isAnnounced, true))
        repeat();
}

// Goes on after the last release, because a new link may come up.
void StopNotices::repeat()
{
    for (const NodeId peer : m_ports.membership.linkedPeers()) {
        if (!m_releasedBy.contains(peer))
            send(peer, wire::StopNotice::Step::Announce);
    }
    m_ports.timers.startAt(m_ports.clock.now() + repeatAfter, [this] { repeat(); });
}

bool StopNotices::isReleased() const
{
    return m_isAnnounced && std::ranges::none_of(m_ports.membership.linkedPeers(), [this](NodeId peer) {
               return m_ports.membership.isReachable(peer) && !m_releasedBy.contains(peer);
           });
}

void StopNotices::handle(NodeId from, const wire::StopNotice& notice)
{
    if (notice.step == wire::StopNotice::Step::Release) {
        m_releasedBy.insert(from);
        return;
    }
    m_ports.membership.peerStops(from);
    if (!m_hasForwardedTo(from))
        send(from, wire::StopNotice::Step::Release);
}

// A notice that is not sent is made up for by the next announcement.
void StopNotices::send(NodeId to, wire::StopNotice::Step step)
{
    (void)m_ports.transport.send(to, wire::encode(wire::StopNotice{step}));
}

} // namespace ringmaster
