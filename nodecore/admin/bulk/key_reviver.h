// SPDX-License-Identifier: GPL-3.0-or-later
// Undoes the deletes of many keys in parallel: takes the removed values from the nodes' histories, and writes
// them as new versions. Siblings return as siblings, and a value keeps its content type and expires when it
// would have expired.
//
// A key that somebody has written since the delete is left alone, also if that value is gone again. A write
// that races with the undo stays as a sibling. So an undo can be repeated, and then merges its own copies.
#pragma once

#include "nodecore/admin/bulk/doubled_records.h"
#include "nodecore/admin/bulk/history_finder.h"
#include "nodecore/admin/bulk/removed_key.h"
#include "nodecore/admin/bulk/retries.h"
#include "nodecore/admin/bulk/write_options.h"
#include "nodecore/client/batch/key_batcher.h"

#include <QHash>

namespace ringmaster {

enum class Revival : quint8 {
    Back,         // the key has the removed values
    WrittenSince, // left alone
    Expired,      // the TTL of all its values is over
    NotKept,      // no history has the values; those of its siblings that one has are back
    TwoTypes,     // two of counter, set and map were in conflict, and only the first type is back
    Failed,       // another undo may succeed
};

struct RevivalPlan {
    Revival outcome = Revival::Back; // once the values are written
    QList<WholeValue> values = {};
    QList<crdt::Type> types = {}; // of the removed counters, sets and maps; `values` has only the first
};
// Decides what to write to a key that has no value. history: of one node.
RevivalPlan planRevival(const RemovedKey& removed, const ClientKeyHistory& history, qint64 nowMs);

class KeyReviver : public QObject {
    Q_OBJECT
public:
    static constexpr int maxInFlight = 500;

    // cluster: with its tokens. nodes: take the reads and writes. retries: must outlive the reviver.
    KeyReviver(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, Retries& retries,
               Writes writes = Writes::Real);

    // While hasRoom() is false, further keys queue in memory: stop adding.
    bool hasRoom() const { return m_pending < maxInFlight; }
    bool isIdle() const { return m_pending == 0; }
    // REQUIRES: a valid key.
    void add(const RemovedKey& removed);
    // The number of keys with siblings and a write that has failed, but may be stored on a node that does not
    // answer now.
    qint64 unconfirmed() const { return m_doubled.uncertain(); }

Q_SIGNALS:
    // Once for each add(). why: for people; empty for Revival::Back.
    void keyDone(const ringmaster::RemovedKey& removed, ringmaster::Revival outcome, const QString& why);

private:
    struct Job {
        RemovedKey removed;
        Key key;
        QByteArray name;         // idempotency id; each value appends its number
        QByteArray context = {}; // of the read that found no value
        RevivalPlan plan = {};
        QElapsedTimer sincePlan = {};
        qsizetype next = 0; // index of the next value to write
        Backoff backoff = {};
        bool mayBeStored = false;      // a write failed, but may have been stored
        bool asksAllPrimaries = false; // a quorum still showed removed values
    };
    using JobPtr = std::shared_ptr<Job>;

    void begin(const RemovedKey& removed);
    void read(const JobPtr& job);
    void takePresent(const JobPtr& job, const ClientValue& present);
    void writeNext(const JobPtr& job);
    void retryOrFail(const JobPtr& job, ClientError error);
    void finish(const JobPtr& job, Revival outcome, const QString& error = {});

    Retries& m_retries;
    const Writes m_writes;
    KeyBatcher m_keys;
    KeyBatcher m_allPrimaries; // only reads
    HistoryFinder m_histories;
    DoubledRecords m_doubled;
    QHash<QByteArray, QList<RemovedKey>> m_inFlight; // by key: deletes that wait for the running one
    int m_pending = 0;
};

} // namespace ringmaster
