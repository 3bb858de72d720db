// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/replica_probes.h"

#include "nodecore/engine/request/admission.h"

namespace ringmaster {

void ReplicaProbes::probeOthers(const Key& key)
{
    const MonoTime now = m_ports.clock.now();
    for (const NodeId peer : primariesOf(m_ports, key)) {
        if (peer == m_ports.peers.self() || !m_ranking.needsProbe(peer, now) ||
            !m_ports.peers.isReachable(peer))
            continue;
        const wire::RequestId id = m_ids.next();
        // The reply to a digest carries no value.
        const wire::ReadBatchRequest probe{id, {{.key = key, .digest = 0}}};
        if (m_ports.transport.send(peer, wire::encode(probe)) != SendResult::Queued)
            continue;
        m_latest[peer] = id;
        m_ranking.asked(peer, id, now);
    }
}

bool ReplicaProbes::isProbe(NodeId peer, wire::RequestId id) const
{
    const auto found = m_latest.find(peer);
    return found != m_latest.end() && found->second == id;
}

} // namespace ringmaster
