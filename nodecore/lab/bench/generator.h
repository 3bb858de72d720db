// SPDX-License-Identifier: GPL-3.0-or-later
// Sends requests to a cluster over several connections for some seconds, and measures the answers.
// Single-threaded.
//
// Without a rate the load is a closed loop: each connection sends its next request after the previous answer.
// So the percentiles do not include requests that a stall has delayed (Tene's "coordinated omission"). With a
// rate, requests are due at regular times, and a latency counts from that time, also if no connection was
// free.
//
// Writes never create siblings, so values keep their size and no conflicts remain. Each key is written by
// only one connection, and each write has the context of the previous one. After a failed write, which may
// exist, the connection continues with a new key.
#pragma once

#include "nodecore/base/duration_histogram.h"

#include <QList>
#include <QMap>
#include <QObject>
#include <QUrl>

#include <memory>

namespace ringmaster {

// 1 ns to three days, exact to 3.2 %.
using LoadHistogram = DurationHistogram<std::chrono::nanoseconds, 48, 5>;

struct LoadSpec {
    QList<QUrl> nodes; // connections are distributed evenly
    double seconds = 10;
    int connections = 64;
    double rate = 0;        // requests per second, of all connections together; 0: as many as possible
    double readRatio = 0.5; // fraction of reads, 0 to 1
    int keys = 10000;       // if there are fewer keys than connections, some connections only read
    int valueSize = 100;
    quint64 seed = 1;                        // equal seeds select equal keys and operations
    QByteArray keyPrefix = "ringctl-bench-"; // must be unused
};

struct LoadResult {
    double seconds = 0;
    LoadHistogram reads;
    LoadHistogram writes;
    quint64 notSent = 0;           // requests that were due, but no connection was free until the end
    quint64 absent = 0;            // reads of absent keys; included in `reads`
    QMap<QString, quint64> errors; // number per kind, for example "503" or "Connection refused"
    quint64 errorCount() const;
};

class LoadGenerator : public QObject {
    Q_OBJECT
public:
    explicit LoadGenerator(LoadSpec spec, QObject* parent = nullptr);
    ~LoadGenerator() override;

    struct WrittenKey {
        QByteArray name;
        QByteArray context; // replaces the written value; empty if it is unknown
    };

    void start(); // call this once
    // Stops sending requests. finished() follows when no request is running.
    void stop();
    // The results so far; final after finished().
    LoadResult result() const;
    // All keys that this load may have left in the cluster.
    std::vector<WrittenKey> writtenKeys() const;

Q_SIGNALS:
    void finished();

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
