// SPDX-License-Identifier: GPL-3.0-or-later
// Writes many records in parallel without creating unwanted siblings.
//
// Records of the same key are written one after another: concurrent writes would become siblings. A write
// that fails because no quorum or no node answers is retried.
//
// The first value of a record is an overwrite or has a condition. So if a node that is away holds a failed
// attempt, that attempt is no sibling of the retry and outlasts no later delete. A retry has the condition
// that the key is as it was first read, so it replaces no newer write, and a deleted value does not return.
//
// A write to a strict key replaces its value. So a record that would add a sibling to one fails.
#pragma once

#include "nodecore/admin/bulk/bulk_loader.h"
#include "nodecore/admin/bulk/doubled_records.h"
#include "nodecore/admin/bulk/retries.h"
#include "nodecore/admin/bulk/write_limits.h"
#include "nodecore/admin/bulk/write_options.h"
#include "nodecore/client/batch/key_batcher.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QElapsedTimer>
#include <QHash>
#include <QObject>

#include <memory>

namespace ringmaster {

struct ImportOptions {
    OnConflict onConflict = OnConflict::Replace;
    Writes writes = Writes::Real;
    bool acceptsOrdinary = false; // for a record that was strict; otherwise the record fails
    bool skipsEqual = false;      // a key that reads like its record; see readsLike()
    // After this many records were written or skipped, first attempts go through the BulkLoader.
    qint64 bulkAfter = 2000;
};

class Importer : public QObject {
    Q_OBJECT
public:
    static constexpr int maxInFlight = 4000;
    static constexpr qint64 maxBytesInFlight = 64 * 1024 * 1024;

    // Spreads the records over the nodes. If a node fails, its records go to the others.
    // retries: must outlive the importer.
    Importer(const QList<QUrl>& nodes, ImportOptions options, Retries& retries);

    // A dry run fails the records that these limits refuse. If no node has told them, it reads no key.
    void checkAgainst(WriteLimits limits) { m_limits = std::move(limits); }

    // While hasRoom() is false, further records queue in memory: stop adding.
    bool hasRoom() const { return m_pending < maxInFlight && m_pendingBytes < maxBytesInFlight; }
    bool isIdle() const { return m_pending == 0; }
    void add(Record record);

    qint64 written() const { return m_written; }
    qint64 skipped() const { return m_skipped; }
    qint64 failed() const { return m_failed; }
    // Written records with siblings, of which one may be there twice when a node returns.
    qint64 uncertain() const { return m_doubled.uncertain(); }

Q_SIGNALS:
    void recordDone();                                    // hasRoom(), isIdle() or a number may have changed
    void recordChecked(const ringmaster::Record& record); // a dry run would have written it
    void recordFailed(const ringmaster::Record& record, const ringmaster::ClientError& error);

private:
    struct Job {
        Record record;
        QElapsedTimer clock;
        Backoff backoff;
        QByteArray name;                   // idempotency id; each value appends its number
        std::optional<QByteArray> context; // from the read that precedes the writes
        qsizetype next = 0;                // index of the next value to write
        bool mayBeStored = false;          // a write of the next value failed, but may have been stored
        bool mayBeDoubled = false;         // the same for any of the values
        bool isProbe = false;              // a dry run reads its key, to learn whether a quorum answers
        bool isUnnamed = false;            // that write had no idempotency id
        std::optional<WholeValue> follows; // the value that this import has just written to the key
        int staleReads = 0;                // that did not show it
        bool isWritten = false;
        QDeadlineTimer began = QDeadlineTimer::current();

        // The record lists its latest value first, so the values are written in reverse order.
        WholeValue nextValue() const { return record.wholeFrom(record.values.size() - 1 - next, began); }
        // The first value has the TTL that is left. A further one must not change between its attempts.
        WholeValue toWrite() const
        {
            return next == 0 ? record.wholeFromNow(record.values.size() - 1) : nextValue();
        }
        QByteArray nextId() const { return name + '-' + QByteArray::number(next); }
    };
    using JobPtr = std::shared_ptr<Job>;

    void askForPrefixes();
    void askForProtocol(const Record& first);
    void beginAwaiting();
    bool isReadFirst(const Record& record) const;
    void begin(const Record& record);
    JobPtr jobFor(const Record& record);
    void bulkEnded(const BulkLoader::Chunk& chunk);
    void attempt(const JobPtr& job);
    void readThenWrite(const JobPtr& job);
    void wasRead(const JobPtr& job, const ClientValue& found);
    void writeNext(const JobPtr& job);
    void checkDue();
    void rewriteFirst(const JobPtr& job);
    void lookForNext(const JobPtr& job);
    void completeUnnamed(const JobPtr& job, const ClientValue& found);
    void writeEnded(const JobPtr& job, const ClientResult<ClientValue>& written);
    void wrote(const JobPtr& job);
    void retryOrFail(const JobPtr& job, const ClientError& error);
    void fail(const JobPtr& job, const ClientError& error);
    void finish(const JobPtr& job);
    void release(const Record& record, bool isWritten);

    ImportOptions m_options;
    Retries& m_retries;
    WriteLimits m_limits;
    std::vector<JobPtr> m_unchecked; // of a dry run
    QByteArray m_name;               // of this import; begins each idempotency id
    qint64 m_begun = 0;
    NodeClient m_cluster;
    // Only for OnConflict::Sibling, which reads no ordinary key. Nothing: any key may be strict.
    std::optional<StrictPrefixes> m_strict;
    std::optional<QList<Record>> m_awaitingAnswer; // about the prefixes, or about the protocol
    std::optional<Result<void>> m_keepsTypes;      // nothing before the first record with a content type
    KeyBatcher m_keys;
    DoubledRecords m_doubled;
    BulkLoader m_bulk;
    int m_pending = 0;
    qint64 m_pendingBytes = 0; // of the values
    // Records that wait for the running one, by the checksum of their key. Keys that share one take turns.
    QHash<quint64, QList<Record>> m_inFlight;
    qint64 m_written = 0;
    qint64 m_skipped = 0;
    qint64 m_failed = 0;
};

} // namespace ringmaster
