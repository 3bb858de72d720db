// SPDX-License-Identifier: GPL-3.0-or-later
// One cluster node without sockets, disk and threads. It has three inputs: client requests, peer messages and
// the passing of time. It reaches everything else through the ports in env/ and storage/.
//
// Single-threaded: all calls, callbacks and observer calls happen on the owner's thread. A callback may run
// before the call that received it returns, and must not destroy the node.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/datagrams.h"
#include "nodecore/base/env/log.h"
#include "nodecore/base/env/random.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/base/env/worker.h"
#include "nodecore/engine/membership/exchange/store_verdict.h"
#include "nodecore/engine/node/node_event.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/hello.h"

#include <memory>

namespace ringmaster {

class Inspector;
class SetCache;
struct NodeParts;

// All ports must outlive the node. The worker must not call `done` after the node is destroyed.
struct NodePorts {
    Clock& clock;
    Random& random;
    Transport& transport;
    Store& store;
    NodeObserver& observer;
    Datagrams& datagrams;
    Log& log;
    Worker* worker = nullptr;               // null: long computations run on the node's thread
    const Prefetcher* prefetcher = nullptr; // of the store, if it has one
};

class Node final {
public:
    // Checks the configuration itself, and against what the store remembers. Returns Conflict, with what to
    // do, if the store belongs to another cluster or node, or was written with another partitioner or another
    // N, R or W. Writes nothing.
    [[nodiscard]] static Result<std::unique_ptr<Node>> create(NodeConfig config, NodePorts ports);
    ~Node();
    Node(const Node&) = delete;
    Node& operator=(const Node&) = delete;

    // Starts to join, or to serve. Call once.
    void start();
    // Founds a cluster on a node with NodeConfig::awaitsFounding. The caller makes sure that no other node
    // does. Does nothing if the node knows a ring, or is still storing its own record: call it until the ring
    // is not empty.
    void found();

    NodeId id() const;
    const NodeConfig& config() const;

    // Input 1, client requests; see services.h. The services live as long as the node.
    KeyService& requests();
    const KeyService& requests() const;
    const OwnCopyService& ownCopies() const;
    TraceService& tracing();
    NodeHealth& status();
    const NodeHealth& status() const;
    RingChangeService& ringChanges();
    StrictService& strictKeys();
    IndexService& indexing();
    RepairService& repair();

    // Input 2, peer messages. The transport sends hello() to a peer, and calls greeted() and then judge()
    // with the peer's Hello before linkUp(); judge() returns why the peer is refused, or nothing.
    Hello hello() const;
    void greeted(const Hello& peer);
    [[nodiscard]] std::optional<Error> judge(const Hello& peer) const;
    void linkUp(const Hello& peer);
    void linkDown(NodeId peer);
    // The transport reports that this node and the peer at this address refused each other.
    void refused(const QString& address, const Refusal& why);
    // The link to the peer at this address broke or could not be opened.
    void linkFailed(const QString& address, const QString& why);
    // Returns false if the message cannot be decoded, or if the peer is no longer accepted; the transport
    // then closes the link.
    [[nodiscard]] bool receive(NodeId from, QByteArrayView message);
    // Ignores datagrams that are not from this cluster; anybody may have sent them.
    void receiveDatagram(const QString& fromAddress, QByteArrayView datagram);

    // Input 3, time. Call timePassed() at nextDue(), which may change with every call of the node.
    void timePassed();
    std::optional<MonoTime> nextDue() const;

    // Asks the peers to forward nothing more to this node; see stop_notices.h. Call this after the node has
    // drained. It can end without failing a peer's request once isReleasedByPeers().
    void announceStopToPeers();
    bool isReleasedByPeers() const;

    // True if this node was removed and has no data left to give back, or no member accepts any. Its process
    // can end.
    bool isDismissed() const;

    // What the owner must do with the store. Anything but Keep is final; see data_folder.h for the next
    // steps.
    StoreVerdict storeVerdict() const;
    // See DiskRefill::acceptLoss().
    [[nodiscard]] Result<void> acceptLoss();
    // Merges sets from outside the cluster into this node's copies, as SetMerger::mergeAll() does; repair
    // takes them to their replicas. They may bring back deleted values. Returns Conflict unless the node
    // serves.
    void mergeSets(const std::vector<ReceivedSet>& sets, std::function<void(Result<MergedSets>)> done);

    // Lets repair take sets from the cache instead of transferring them; see repair/set_cache.h. cache: null,
    // or valid until the next call.
    void repairFrom(SetCache* cache);

    // Shows this node's hash trees, copies and hot keys; see inspection/inspector.h.
    Inspector inspector() const;

private:
    struct Services;
    explicit Node(std::unique_ptr<NodeParts> parts);

    std::unique_ptr<NodeParts> m_parts;
    std::unique_ptr<Services> m_services;
};

} // namespace ringmaster
