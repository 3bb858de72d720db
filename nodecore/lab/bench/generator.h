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
// only one connection at a time, and each write has the context of the previous one. After a failed write,
// which may exist, the connection continues with a new key.
#pragma once

#include "nodecore/base/duration_histogram.h"
#include "nodecore/lab/bench/workload.h"

#include <QList>
#include <QMap>
#include <QObject>
#include <QUrl>

#include <memory>

namespace ringmaster {

// 1 ns to three days, exact to 3.2 %.
using LoadHistogram = DurationHistogram<std::chrono::nanoseconds, 48, 5>;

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

    // Goes on with the keys of a finished load that had the same prefix and number of keys. Call before
    // start().
    void takeKeysOf(LoadGenerator& earlier);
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
