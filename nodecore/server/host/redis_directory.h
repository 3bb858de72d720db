// SPDX-License-Identifier: GPL-3.0-or-later
// The Redis addresses of the other members. The peer protocol does not carry them, so this node reads each
// member's /health once after that member has started. On the node's thread.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/io/eventloop/system_worker.h"
#include "nodecore/server/api/resp/sentinel/sentinel.h"
#include "nodecore/server/health/member_requests.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <map>

namespace ringmaster {

class ClusterSight;

class RedisDirectory {
public:
    // cluster: must outlive the directory.
    RedisDirectory(const ClusterSight& cluster, std::optional<TlsFiles> tls);

    // Returns the READY members that have named a Redis port, the reachable ones first.
    std::vector<SentinelPeer> peers() const;

private:
    struct Entry {
        std::optional<HostPort> address;
        std::optional<quint64> answeredVersion; // of the member's record, which changes at each start
        QDeadlineTimer nextAttempt;
        std::chrono::seconds retryDelay{1};
    };

    void refresh();
    void ask(const Member& member, Entry& entry);

    const ClusterSight& m_cluster;
    std::map<QString, Entry> m_entries; // by the member's name
    SystemWorker m_certificateWorker;
    MemberRequests m_requests;
    QTimer m_refreshes;
};

} // namespace ringmaster
