// SPDX-License-Identifier: GPL-3.0-or-later
// The Redis addresses of the other members. The peer protocol does not carry them, so this node reads each
// member's /health once after that member has started. A file keeps them, so that a node that starts or is
// cut off can name another one at once. On the node's thread.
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
    // cluster: must outlive the directory. dataFolder: empty for a node without files.
    RedisDirectory(const ClusterSight& cluster, std::optional<TlsFiles> tls, const QString& dataFolder);

    // Returns the READY members that have named a Redis port, in the order that RespSentinel needs.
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
    void save();

    const ClusterSight& m_cluster;
    std::map<QString, Entry> m_entries; // by the member's name
    QString m_path;
    SystemWorker m_worker;
    MemberRequests m_requests;
    QTimer m_refreshes;
};

} // namespace ringmaster
