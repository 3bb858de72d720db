// SPDX-License-Identifier: GPL-3.0-or-later
// Predicts the chance that a read returns a write which was acknowledged some time before (t-visibility), and
// the latencies of both. Pure.
//
// Monte Carlo over measured times, after Bailis, Venkataraman, Franklin, Hellerstein, Stoica:
// "Probabilistically Bounded Staleness for Practical Partial Quorums", 2012. lab/README.md says where this
// model differs from the paper's.
#pragma once

#include "nodecore/lab/staleness/samples.h"

#include <optional>

namespace ringmaster::staleness {

struct Quorums {
    int read = 1;
    int write = 1;
    friend auto operator<=>(const Quorums&, const Quorums&) = default;
};

// Nodes have the same numbers as in the samples.
struct Layout {
    std::vector<int> nodes;                        // clients choose among them at random
    std::vector<std::vector<int>> preferenceLists; // of equally likely keys
};

// As a client sees it, in milliseconds.
struct Latency {
    double p50 = 0;
    double p99 = 0;
};

class Forecast {
public:
    static constexpr int trials = 10'000; // the standard error of a chance is at most 0.005

    // Returns nothing if the samples lack reads or writes between nodes, or if a quorum exceeds a preference
    // list. Equal arguments give equal results.
    static std::optional<Forecast> make(const Samples& samples, const Layout& layout, Quorums quorums);

    // Returns the chance, 0 to 1, for a read that the client sends `ms` after the write's acknowledgement.
    double freshChance(double ms) const;
    // Returns the shortest wait, in milliseconds, after which a read is fresh with at least this chance.
    double waitFor(double chance) const;
    Latency readLatency() const { return m_read; }
    Latency writeLatency() const { return m_write; }

private:
    Forecast() = default;

    std::vector<double> m_waits; // for each trial: the shortest wait that makes its read fresh; sorted
    Latency m_read;
    Latency m_write;
};

} // namespace ringmaster::staleness
