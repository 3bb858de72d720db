// SPDX-License-Identifier: GPL-3.0-or-later
// Measured times from which a forecast draws. All are in milliseconds, and each was taken on one clock.
#pragma once

#include <map>
#include <random>
#include <vector>

namespace ringmaster::staleness {

// Times by link. Nodes are numbers of the caller's choice. The link from a node to itself holds the times of
// the node's own disk.
class LinkTimes {
public:
    void add(int from, int to, double ms);
    bool has(int from, int to) const { return m_byLink.contains({from, to}); }
    bool hasLocal() const { return !m_local.empty(); }
    bool hasRemote() const { return !m_remote.empty(); }
    // Returns a random time of the link. A link without times borrows from all other links of its kind, local
    // or remote; if there are none, the time is 0.
    double draw(int from, int to, std::mt19937_64& random) const;

private:
    std::map<std::pair<int, int>, std::vector<double>> m_byLink;
    std::vector<double> m_local;
    std::vector<double> m_remote;
};

struct Samples {
    LinkTimes writes;             // from the coordinator's request until the replica's acknowledgement
    LinkTimes reads;              // from the coordinator's request until the replica's answer
    std::vector<double> clientMs; // round trips between a client and a node
    int traces = 0;               // from which the times were taken

    // Reads avoid a far replica. Its link then borrows the times of the other direction, or those of its
    // writes without the commit.
    double drawRead(int from, int to, std::mt19937_64& random) const;
};

// Returns a random one of the times, or 0 if there is none.
double drawFrom(const std::vector<double>& times, std::mt19937_64& random);

} // namespace ringmaster::staleness
