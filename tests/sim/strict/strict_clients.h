// SPDX-License-Identifier: GPL-3.0-or-later
// Clients of strict keys: they read, write with and without conditions, delete and count, and repeat writes
// whose outcome they do not know.
#pragma once

#include "nodecore/lab/check/history/linearizability.h"
#include "tests/sim/ranges/page_call.h"
#include "tests/sim/scenario.h"

#include <chrono>
#include <map>
#include <optional>
#include <vector>

namespace ringmaster::sim {

inline constexpr QByteArrayView strictPrefix = "s/";

// Outlasts a run, and is shorter than most errors of clocks.
inline constexpr Ttl longTtl = std::chrono::minutes(20);
// True if no clocks of the scenario may shorten a TTL: at most a minority of any key's is ever wrong.
bool keepsTtls(const Scenario& scenario);

class StrictClients {
public:
    // All arguments must outlive this object, and this object must outlive the events in the cluster's queue.
    StrictClients(VirtualCluster& cluster, const Scenario& scenario, Trace& trace);

    void begin();
    void stop() { m_isStopped = true; }
    bool isIdle() const;
    void nodeCrashed(int node);
    int underWayAt(int node) const;
    // Reads and writes each key through a serving node, and runs the cluster meanwhile. All must succeed.
    void probe();
    // Records a page that has just arrived as a read of each key that it covers. called: the request's event.
    void recordPage(const KeyInterval& covered, const RangePage& page, quint64 called);

    const std::vector<QByteArray>& keys() const { return m_keys; }
    int callCount() const { return m_callCount; }
    quint64 fingerprint() const;
    // Judges all calls so far.
    std::vector<Violation> violations() const;

private:
    struct Client {
        std::optional<int> node; // that has its request
        size_t key = 0;
        size_t call = 0;                   // index in the key's history
        std::optional<PutRequest> request; // the same in each attempt
        bool isInDoubt = false;
        int attempts = 0;
        std::map<size_t, quint64> seen; // the last version of each key
    };

    void later(Client& client, void (StrictClients::*act)(Client&));
    void next(Client& client);
    RegisterCall draw(Client& client);
    void record(Client& client, RegisterCall call);
    PutRequest requestFor(const Key& key, const RegisterCall& call);
    void sendAnywhere(Client& client);
    void send(Client& client, int node, Duration timeout);
    void answered(Client& client, const RequestResult<PutResponse>& result);
    void noteAnswer(RegisterCall& call, const SiblingSet& shown);
    void object(int rule, const QString& what);
    RegisterCall& callOf(const Client& client) { return m_calls[client.key][client.call]; }

    VirtualCluster& m_cluster;
    const Scenario& m_scenario;
    Trace& m_trace;
    SeededRandom m_random;
    std::vector<QByteArray> m_keys;                 // those with an odd index are counters
    std::vector<std::vector<RegisterCall>> m_calls; // by key
    std::vector<Client> m_clients;
    std::vector<Violation> m_violations;
    QString m_lastError;
    int m_callCount = 0;
    bool m_isStopped = false;
};

} // namespace ringmaster::sim
