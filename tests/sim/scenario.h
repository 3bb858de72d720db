// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that a seed determines: the cluster, its faults, its changes of the ring and the clients'
// behaviour.
#pragma once

#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/version/read_view.h"
#include "tests/sim/fault.h"
#include "tests/sim/operators/operator_plan.h"
#include "tests/sim/ranges/index_plan.h"
#include "tests/sim/removal.h"
#include "tests/sim/ring_acts.h"
#include "tests/support/virtual_cluster.h"

namespace ringmaster::sim {

// Relative frequencies of the clients' operations.
struct OperationMix {
    int read = 0;
    int modify = 0;     // reads, then writes with the context of that read
    int writeAgain = 0; // writes with the context of the client's last answer, which may be old
    int blind = 0;      // writes without a context
    int remove = 0;     // reads, then deletes with the context of that read
    int recreate = 0;   // deletes, then writes again at once
    int list = 0;       // all keys, page after page
    int placement = 0;  // requests the placement of a key
    int sum() const { return read + modify + writeAgain + blind + remove + recreate + list + placement; }
};

// Probabilities that a request overrides a default of the cluster.
struct OwnOptions {
    double quorum = 0;          // R or W
    double primaryQuorum = 0;   // PR or PW
    double otherSloppiness = 0; // the opposite of Scenario::sloppy
    double condition = 0;       // of a write: that the key is absent, or unchanged since a read
    double replacesAll = 0;     // of a write: it replaces every version that its coordinator holds
    double ttl = 0;             // of a value: it expires
};

// The distribution of value lengths. Some values exceed the limit of the nodes.
struct ValueSizes {
    double longOnes = 0;          // share of long values
    qsizetype most = 1024 * 1024; // limit of a node
};

struct Scenario {
    quint64 seed = 0;
    int nodes = 3;
    int replicas = 3;
    int readQuorum = 2;
    int writeQuorum = 2;
    bool sloppy = true; // default of the requests
    OwnOptions own;
    int leastWriteQuorum = 1; // smallest W that a request sets itself
    ValueSizes values;
    size_t contextEntries = maxContextEntries; // limit for a client's token, unless its siblings need more
    int keys = 1;
    // The clients use one key at a time and switch to the next after this time, so that tombstones of unused
    // keys can be reaped. 0: all keys at all times.
    Duration keyTurn{0};
    int clients = 1;
    OperationMix operations;
    Duration thinkTime{0}; // longest pause between two operations of a client
    double toYoungest = 0; // share of operations that go to the node that started last
    Duration timeout{0};   // of each request
    NetworkFaults network;
    double rotInFlight = 0;            // share of messages with a value in which one bit flips
    int zones = 0;                     // 0: no zones; otherwise nodes are assigned in turn
    qint64 transferBytesPerSecond = 0; // 0: no limit
    HintLimits hints;
    std::vector<Duration> commitDelays;        // by node
    std::vector<std::vector<Slot>> tokenSlots; // by node; all different
    SlowReads slowReads;
    ReapRules reap;
    Duration faultyFor{0};
    // After convergence the clients continue for this time without faults; then all nodes restart and must
    // converge again. 0: skip this phase.
    Duration calmFor{0};
    // This node stays down after the faults heal, until the others have converged and served requests.
    std::optional<int> spared;
    std::vector<Fault> faults; // sorted by beginning
    // Nodes that may join the ring later, in addition to `nodes`.
    int spares = 0;
    std::vector<RingAct> ringActs;
    std::optional<Removal> removal; // counts as the run's lost disk
    // A second removal at the same time. Both members then return and hand over their data.
    std::optional<Removal> otherRemoval;
    Duration removedMayReturn = std::chrono::hours(24);
    Duration autoRemoveAfter{0}; // 0: never
    // By node: how far its wall clock is wrong from the start. Empty: all are right.
    std::vector<std::chrono::milliseconds> clockErrors;
    quint64 changeLogBytes = 0;         // of each node; 0: no change log
    std::optional<int> tracesPerSecond; // as few as under load; nothing: the default
    // What an operator does to the data folders of another cluster, after the rest has held.
    OperatorPlan operatorPlan;
    std::optional<IndexPlan> indexes; // with a plan, clients also read ranges

    bool changesReplicas() const;
    bool keepsItsRing() const { return ringActs.empty() && !removal; }
    // Without them, even a sloppy read such as that of a range is answered by primaries alone.
    bool mayHaveFallbacks() const { return nodes > replicas || !keepsItsRing(); }
    bool losesStore() const;
    bool has(FaultKind kind) const;
    bool replaces() const { return removal && removal->replacementStarts.has_value(); }
    // The number of nodes that start later. If a removed member is replaced, the last one is its replacement.
    int latecomers() const { return spares + (replaces() ? 1 : 0); }
    // True if with the default options every read sees all writes acknowledged before it.
    bool isStrict() const { return !sloppy && readQuorum + writeQuorum > replicas && !losesStore(); }
};

// From this seed on, every run has values with a TTL. Below it, one run in five has.
inline constexpr quint64 firstSeedWithTtlOnly = 100'000'000;
// From this seed on, the clients use strict keys.
inline constexpr quint64 firstStrictSeed = 1'000'000'000;
// From these seeds on, the two kinds of runs come again, with indexes and ranges.
inline constexpr quint64 firstRangeSeed = 2 * firstStrictSeed;
inline constexpr quint64 firstStrictRangeSeed = firstRangeSeed + firstStrictSeed;
// And once more, with counters, sets and maps besides.
inline constexpr quint64 firstMergingSeed = 2 * firstRangeSeed;
inline constexpr quint64 firstStrictMergingSeed = firstMergingSeed + firstStrictSeed;
// From this seed on, each client owns its keys, which are of all kinds; see owners/.
inline constexpr quint64 firstOwnersSeed = firstStrictMergingSeed + firstStrictSeed;
// Most values with a TTL get at most this one, and expire during the run. The others outlive it.
inline constexpr Duration longestShortTtl = std::chrono::seconds(4);

constexpr bool hasStrictKeys(quint64 seed)
{
    return seed < firstOwnersSeed && seed % firstRangeSeed >= firstStrictSeed;
}

constexpr bool hasMergingValues(quint64 seed)
{
    return seed >= firstMergingSeed;
}

constexpr bool hasSlowReads(quint64 seed)
{
    return seed % 7 >= 5;
}

Scenario drawScenario(quint64 seed);
QString describe(const Scenario& scenario);

} // namespace ringmaster::sim
