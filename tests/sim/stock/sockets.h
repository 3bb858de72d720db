// SPDX-License-Identifier: GPL-3.0-or-later
// The connections between stock clients and the nodes. A client waits for Scenario::timeout, and then turns
// to another node. The first node does not learn of that: it goes on with the command, or reads it when it
// wakes.
#pragma once

#include "tests/sim/simulation.h"

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace ringmaster::sim {

// A read's reply has no dot. A timeout and a broken connection are failures that may exist.
using StockReply = RequestResult<PutResponse>;
using ReplyCallback = std::function<void(const StockReply&)>;

bool isUnmet(const StockReply& reply); // its precondition has failed
// The values that the Redis port would show. More than one is a conflict.
std::vector<Sibling> shownValues(SiblingSet siblings);

class Sockets;

// One command inside its node. It may take several requests, as in the Redis port.
struct Exchange {
    Sockets* sockets = nullptr;
    int node = 0;
    MonoTime receivedAt; // by the node's clock
    ReplyCallback reply; // does nothing once the client has given up

    void get(GetRequest request, const ReplyCallback& done) const;
    void put(PutRequest request, const ReplyCallback& done) const;
};

class Sockets {
public:
    // All arguments must outlive this object, and this object must outlive the events in the cluster's queue.
    Sockets(VirtualCluster& cluster, const Scenario& scenario, Trace& trace, RunResult& result);
    Q_DISABLE_COPY_MOVE(Sockets)

    // Call this after FaultInjector::begin().
    void begin();
    void readWaiting(); // after a pause has ended
    void nodeCrashed(int node);
    int commandsAt(int node) const;
    bool isIdle() const { return m_awaited.empty(); }

    // Sends a command to the client's node, which changes after each failure. Calls `done` exactly once.
    void send(int client, const QString& text, const std::function<void(const Exchange&)>& command,
              const ReplyCallback& done);
    // Calls `next` after a client's time to think, unless the clients have stopped by then.
    void think(const std::function<void()>& next);
    void object(int rule, const QString& what);

    VirtualCluster& cluster() const { return m_cluster; }
    const Scenario& scenario() const { return m_scenario; }
    SeededRandom& random() { return m_random; }
    StockTally& tally() { return m_result.stock; }
    MonoTime now() const { return m_cluster.queue().now(); }

private:
    friend struct Exchange;
    struct Awaited {
        int client = 0;
        int node = 0;
        QString text;
        ReplyCallback done;
    };

    void runIn(int node, std::function<void()> step);
    bool finish(quint64 number, const StockReply& reply);
    int otherNode(int node);

    VirtualCluster& m_cluster;
    const Scenario& m_scenario;
    Trace& m_trace;
    RunResult& m_result;
    SeededRandom m_random;
    MonoTime m_began;
    MonoTime m_end;
    quint64 m_sent = 0;
    std::map<quint64, Awaited> m_awaited;                        // by the command's number
    std::map<int, int> m_nodes;                                  // by client
    std::map<int, std::vector<std::function<void()>>> m_waiting; // by node
};

} // namespace ringmaster::sim
