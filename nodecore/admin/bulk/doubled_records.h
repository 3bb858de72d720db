// SPDX-License-Identifier: GPL-3.0-or-later
// Finds records that were stored twice, and makes them one.
//
// If a node fails during a write, nobody knows whether it has stored the value, so the write is repeated.
// When the node returns, the key may have two siblings with the same value. This class reads such a key from
// all its replicas, and writes the record anew if a value is there twice. While a replica does not answer, it
// waits, but not for ever. A key with other values is left alone.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/client/node_client.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <deque>
#include <memory>

namespace ringmaster {

class DoubledRecords : public QObject {
    Q_OBJECT
public:
    // writing: the options of the record's writes. patience: for each record.
    DoubledRecords(const QList<QUrl>& nodes, ClientOptions writing, std::chrono::milliseconds patience,
                   QObject* parent = nullptr);

    // record: has been written, and may have been written more than once. Calls done when it is certain that
    // it is stored once, or when the patience is over.
    void merge(const Record& record, std::function<void()> done);

    // Records with several values, of which one may be stored twice, or be missing. The second copy of a sole
    // value is an earlier overwrite, which no reader takes.
    qint64 uncertain() const { return m_uncertain; }

private:
    struct Job {
        Record record;
        std::function<void()> done;
        QElapsedTimer clock;
        bool mayLackValues = false; // a rewrite has begun
    };
    using JobPtr = std::shared_ptr<Job>;

    void beginWaiting();
    void read(const JobPtr& job);
    void wasRead(const JobPtr& job, const ClientValue& value, int asked);
    void rewrite(const JobPtr& job, qsizetype left, const QByteArray& ringContext);
    bool isOverdue(const Job& job) const;
    void postpone(const JobPtr& job);
    void finish(const JobPtr& job);

    NodeClient m_client;
    ClientOptions m_writing;
    std::chrono::milliseconds m_patience;
    std::deque<JobPtr> m_waiting; // about the oldest first
    int m_atWork = 0;
    int m_replicas = 1;        // that each read asks; learned from the answers
    bool m_isAwaiting = false; // a replica has not answered: only one record at a time is tried
    QTimer m_pause;
    qint64 m_uncertain = 0;
};

} // namespace ringmaster
