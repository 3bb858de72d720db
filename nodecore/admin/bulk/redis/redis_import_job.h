// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the strings, hashes and sets of one database of a running Redis or Valkey, with their TTLs. It only
// reads that server. A key that is equal already is skipped, so a second run writes what has changed, and a
// dry run compares both sides.
#pragma once

#include "nodecore/admin/bulk/importer.h"
#include "nodecore/admin/bulk/jobs/bulk_job.h"
#include "nodecore/admin/bulk/redis/absent_keys.h"
#include "nodecore/admin/bulk/redis/redis_scan.h"
#include "nodecore/admin/bulk/redis/server_facts.h"

#include <QMap>

namespace ringmaster {

struct RedisImport {
    RedisAddress source;
    QByteArray prefix = {};                      // of the names in Redis
    OnConflict onConflict = OnConflict::Replace; // not Sibling
    // What becomes of the keys of the database and the prefix that the server does not have.
    enum class Others { Stay, AreNamed, AreDeleted };
    Others others = Others::Stay;
};

class RedisImportJob : public BulkJob {
    Q_OBJECT
public:
    RedisImportJob(const QList<QUrl>& nodes, RedisImport request, BulkOptions options = {});

    const RedisServerFacts& facts() const { return m_facts; }
    // The keys that cannot come along, by the sentence that says why. They count as failed, but end no job.
    const QMap<QString, qint64>& leftOut() const { return m_leftOut; }
    qint64 pruned() const { return m_pruned; }
    // How many of the keys that are left out have a value in the cluster, perhaps from an earlier import.
    qint64 outdated() const { return m_outdated; }

Q_SIGNALS:
    void keyLeftOut(const QByteArray& key, const QString& why);
    void keyOutdated(const QByteArray& key);
    // In a dry run, these name the keys that would be written, and deleted.
    void keyDiffers(const QByteArray& key);
    void keyPruned(const QByteArray& key);
    void writeFailed(const QByteArray& key, const QString& why); // unless that ends the job

private:
    bool needsLimits() const override { return true; }
    void open() override;
    bool beginMore() override;
    bool isIdle() const override
    {
        return m_importer.isIdle() && m_remover.isIdle() && m_leftOutReader.isIdle();
    }
    double share() const override;
    void closeInput() override;
    void conclude() override;

    void beginScan(const RedisServerFacts& facts);
    bool copyMore(RedisScan& scan);
    QString refusalOfRecord(const Record& record) const;
    void copy(RedisScan::Item item);
    bool hasCheckedEvictions();
    QString refusalOfPruning() const;
    bool pruneMore();
    void keyFailed(const QByteArray& key, const ClientError& error);

    const RedisImport m_request;
    RedisConnection m_connection;
    RedisServerFacts m_facts;
    WriteLimits m_limits;
    std::unique_ptr<RedisScan> m_scan;    // once the facts are known
    std::unique_ptr<AbsentKeys> m_absent; // once all keys are copied
    Importer m_importer;
    KeyRemover m_remover;
    KeyRemover m_leftOutReader; // removes nothing
    QMap<QString, qint64> m_leftOut;
    bool m_hasAskedEvictions = false;
    std::optional<qint64> m_evicted; // by the server during the scan
    qint64 m_taken = 0;
    qint64 m_pruned = 0;
    qint64 m_outdated = 0;
};

} // namespace ringmaster
