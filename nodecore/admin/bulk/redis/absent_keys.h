// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of a cluster that a Redis server does not have. It lists the cluster, and asks the server about
// each key, so it holds only a few pages in memory. A shard of a Redis Cluster answers only for its own keys.
#pragma once

#include "nodecore/admin/bulk/jobs/key_source.h"
#include "nodecore/admin/bulk/redis/redis_connection.h"

#include <deque>

namespace ringmaster {

class AbsentKeys : public KeySource {
    Q_OBJECT
public:
    // connection: has the database selected, and must outlive this object. prefix: of the names in Redis.
    AbsentKeys(RedisConnection& connection, int database, const QByteArray& prefix);

    void begin(const QList<QUrl>& nodes, Retries& retries) override { m_listed->begin(nodes, retries); }
    std::optional<KeyToRemove> next() override;
    bool atEnd() const override { return m_listed->atEnd() && m_asked == 0 && m_absent.empty(); }
    double share() const override { return m_listed->share(); }
    void stop() override { m_listed->stop(); }

private:
    void askMore();

    RedisConnection& m_connection;
    const qsizetype m_prefixBytes; // of the database
    std::unique_ptr<KeySource> m_listed;
    size_t m_asked = 0;
    std::deque<KeyToRemove> m_absent;
};

} // namespace ringmaster
