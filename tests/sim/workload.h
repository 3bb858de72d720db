// SPDX-License-Identifier: GPL-3.0-or-later
// The clients of a run. Each sends one request after another to any node. All requests and answers go into
// the history.
//
// For each key, a client keeps the context token of its last answer, sealed and possibly trimmed as in the
// API. Every value contains its key and is unique within the key.
#pragma once

#include "tests/sim/judges.h"
#include "tests/sim/ranges/page_call.h"
#include "tests/sim/scenario.h"
#include "tests/sim/trace.h"
#include "tests/support/virtual_cluster.h"

#include <set>

namespace ringmaster::sim {

class Workload {
public:
    // All arguments must outlive this object.
    Workload(VirtualCluster& cluster, const Scenario& scenario, History& history, Trace& trace, quint64 seed);

    void begin();                     // can be called again when idle
    void stop() { m_stopped = true; } // running requests continue
    bool isIdle() const { return m_underWay.empty(); }
    // Fails the requests that wait for the node, like a lost connection.
    void nodeCrashed(int node);
    // Sends the final reads for the checkers: reads every key from all replicas, through every node (through
    // some nodes if there are many keys), and lists all keys through every node. Done when isIdle().
    void readEverything();
    // For rule 11: reads and writes one key through every running node, with the default options.
    void probe();
    // For keys that others write and check: listings and pages may have them or not.
    void allowInListings(const std::vector<QByteArray>& keys);
    // A PageJudge: puts the page and its items into the history.
    RangeCallback recordPage(const PageCall& call);
    // The number of running requests that the node received.
    int underWayAt(int node) const;

    const std::vector<QByteArray>& keys() const { return m_keys; }
    // The first context token that the cluster issued and later refused, with the reason.
    const std::optional<QString>& refusedToken() const { return m_refusedToken; }

private:
    struct Session {
        QByteArray token;
        std::optional<OpId> answer; // the answer that contained the token
    };
    struct Client {
        int number = 0;
        std::map<QByteArray, Session> sessions;
    };
    using Next = std::function<void(const Session&)>; // after an answer

    void act(Client& client);
    void later(Client& client);
    void read(Client& client, int node, const QByteArray& key, Next next);
    void finalRead(int node, const QByteArray& key);
    void list(Client* client, int node);
    void listOn(OpId id, const ObjectCursor& from, std::vector<QByteArray> soFar);
    void askPlacement(Client& client, int node, const QByteArray& key);
    // Writes a new value, or deletes the key.
    void write(Client& client, int node, const QByteArray& key, bool isDelete, const Session& session,
               Next next);
    std::optional<int> pickNode();
    bool takesRequests(int node) const;
    Session sessionAfter(OpId id, int node, const QByteArray& key, const SiblingSet& set) const;
    QByteArray pickKey();
    RequestOptions drawOptions(int leastQuorum);
    // Sets the quorum and primaries that the options guarantee. standard: the cluster's R or W.
    Operation operationWith(const RequestOptions& options, int standard) const;
    Condition drawCondition(const Session& session, bool isSloppy);
    bool drawReplacesAll(const Operation& write);
    Ttl drawTtl(const Operation& write);
    QByteArray drawValue(const QByteArray& key);
    void trace(OpId id);
    OpId began(Operation operation);
    bool ended(OpId id, Operation answer); // returns false if the client has already given up
    Moment now() const;

    VirtualCluster& m_cluster;
    const Scenario& m_scenario;
    History& m_history;
    Trace& m_trace;
    SeededRandom m_random;
    SeededRandom m_conditions;
    std::vector<QByteArray> m_keys;
    std::set<QByteArray> m_keysOfOthers;
    std::vector<Client> m_clients;
    std::map<OpId, Client*> m_underWay; // null: no client continues after the operation
    std::vector<Client> m_probers;      // by node
    bool m_isProbing = false;
    int m_values = 0;
    std::set<QByteArray> m_hadEmpty; // keys that already had an empty value, which must stay unique
    bool m_stopped = false;
    std::optional<QString> m_refusedToken;
};

} // namespace ringmaster::sim
