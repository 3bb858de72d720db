// SPDX-License-Identifier: GPL-3.0-or-later
// The ClusterPort over real connections. It runs an event loop while it waits, so do not call it from a
// callback.
#pragma once

#include "nodecore/admin/backup/cluster_port.h"
#include "nodecore/io/httpclient/node_pool.h"

namespace ringmaster {

class PoolPort : public ClusterPort {
public:
    std::vector<NodeResult> exchange(const std::vector<AddressedRequest>& requests,
                                     std::chrono::milliseconds timeout) override;
    void pause(std::chrono::milliseconds time) override;
    bool isInterrupted() const override { return m_isInterrupted; }
    // The work stops after the requests that are under way.
    void interrupt() { m_isInterrupted = true; }

private:
    NodePool m_pool;
    bool m_isInterrupted = false;
};

} // namespace ringmaster
