// SPDX-License-Identifier: GPL-3.0-or-later
// What a load asks for, and the choice of its next request. Pure.
#pragma once

#include "nodecore/lab/bench/zipf_ranks.h"

#include <QList>
#include <QUrl>

#include <optional>
#include <random>

namespace ringmaster {

enum class KeyDistribution : quint8 {
    Uniform,
    Zipf,
    Fill, // writes each key once; the load ends after the last key or the first error
};

struct LoadSpec {
    QList<QUrl> nodes; // connections are distributed evenly
    double seconds = 10;
    int connections = 64;
    double rate = 0;        // requests per second, of all connections together; 0: as many as possible
    double readRatio = 0.5; // fraction of reads, 0 to 1
    int keys = 10000;       // if there are fewer keys than connections, some connections only read
    int valueSize = 100;
    quint64 seed = 1;                        // equal seeds select equal requests, unless Zipf writes overlap
    QByteArray keyPrefix = "ringctl-bench-"; // must be unused
    KeyDistribution order = KeyDistribution::Uniform;
    bool readsBeforeWrite = false; // the read and the write count as one write
};

// Sets the core workload of YCSB that has this letter: A, B, C or F. Returns nothing for another name.
std::optional<LoadSpec> withYcsbMix(LoadSpec spec, const QString& name);
// Returns the load that writes all keys of `spec` once, as fast as it can.
LoadSpec fillOf(LoadSpec spec);

class Workload {
public:
    struct Request {
        int key = 0;
        bool isWrite = false;
    };

    explicit Workload(const LoadSpec& spec);

    // Never writes a key that another connection is writing. Returns nothing at the end of a fill.
    // REQUIRES: the last request of this connection has ended.
    std::optional<Request> next(int connection);
    void endWrite(int key) { m_isBeingWritten[static_cast<size_t>(key)] = false; }

private:
    double nextShare();
    Request uniformRequest(int connection, bool wantsWrite);
    Request skewedRequest(const ZipfRanks& ranks, bool wantsWrite);

    const LoadSpec m_spec;
    std::mt19937_64 m_random;
    std::optional<ZipfRanks> m_ranks;
    std::vector<bool> m_isBeingWritten; // by key
    int m_filled = 0;
};

} // namespace ringmaster
