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

// Input 1, client requests, is the services. Inputs 2 and 3 are declared below.
class Node final : public KeyService,
                   public OwnCopyService,
                   public TraceService,
                   public NodeHealth,
                   public RingChangeService,
                   public StrictService,
                   public IndexService,
                   public RepairService {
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
    // does. Does nothing if the node knows a ring, or is still storing its own record: call it until ring()
    // is not empty.
    void found();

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
    // Merges sets from outside the cluster into this node's copies, as Replica::mergeAll() does; repair takes
    // them to their replicas. They may bring back deleted values. Returns Conflict unless the node serves.
    void mergeSets(const std::vector<Replica::Received>& sets,
                   std::function<void(Result<Replica::Merged>)> done);

    // Lets repair take sets from the cache instead of transferring them; see repair/set_cache.h. cache: null,
    // or valid until the next call.
    void repairFrom(SetCache* cache);

    // Shows this node's hash trees, copies and hot keys; see inspection/inspector.h.
    Inspector inspector() const;

    // KeyService
    void get(GetRequest request, GetCallback done) override;
    std::vector<LocalValue> getLocally(std::span<const Key> keys, const RequestOptions& options) override;
    void put(PutRequest request, PutCallback done) override;
    void placement(const Key& key, PlacementCallback done) override;
    void keys(const ListRequest& request, KeysCallback done) override;
    void range(RangeRequest request, RangeCallback done) override;
    const ClusterSecrets& secrets() const override;
    TokenIssuer tokens() const override;
    int mostReplicas() const override;
    bool isStrict(const Key& key) const override;
    void askForTurn(const Key& key, const std::function<void()>& begin) override;
    void endTurn(const Key& key) override;

    // OwnCopyService
    [[nodiscard]] Result<SiblingSet> ownCopy(const Key& key) const override;
    void loadOwnCopy(const Key& key, std::function<void()> then) const override;
    void loadHistory(const Key& key, std::function<void()> then) const override;
    void ownObjects(const ObjectCursor& from,
                    std::function<void(Result<OwnObjectsPage>)> done) const override;
    void conflicts(const ObjectCursor& from, int limit,
                   std::function<void(Result<PageOfConflicts>)> done) const override;
    [[nodiscard]] Result<KeyHistory> history(const Key& key) const override;
    std::vector<quint64> density(int parts) const override;

    // TraceService
    std::vector<RequestTrace> traces(size_t most) const override;
    void followTraces() const override;
    std::optional<RequestTrace> trace(TraceId id) const override;

    // ClusterSight
    const NodeConfig& config() const override;
    NodeId id() const override;
    QString nameOf(NodeId node) const override;
    const HashRing& ring() const override;
    const RingView& rings() const override;
    const ClusterSettings& settings() const override;
    QByteArrayList indexedPrefixes() const override;
    NodeId settingsChanger() const override;
    MembersView members() const override;
    std::vector<MemberReach> reach() const override;
    Availability availability() const override;
    std::optional<QString> refusedByMembers() const override;
    MemberState state() const override;
    QString waitsBecause() const override;
    ChangeView change() const override;
    std::vector<TransferView> transfers() const override;

    // NodeHealth
    bool isServing() const override;
    std::vector<NodeId> awaited() const override;
    std::optional<Error> refusalOfClients() const override;
    std::optional<Error> whyNotToAcknowledge() const override;
    StatsView stats() const override;
    void measureLinks() override;

    // RingChangeService
    void plan(const std::vector<ChangeWish>& wishes, PlanCallback done) override;
    [[nodiscard]] Result<void> join(std::vector<Slot> tokens, Force force = Force::No) override;
    [[nodiscard]] Result<void> leave(Force force = Force::No) override;
    [[nodiscard]] Result<void> move(std::vector<Slot> tokens) override;
    [[nodiscard]] Result<void> cancel() override;
    [[nodiscard]] Result<void> changeSettings(const ReplicationWish& wish, Force force = Force::No) override;
    [[nodiscard]] Result<void> switchRedisDatabases(bool isOn) override;
    [[nodiscard]] Result<void> remove(NodeId member, Force force = Force::No) override;
    [[nodiscard]] Result<void> writeOff(NodeId member) override;
    [[nodiscard]] Result<void> cancelRemoval(NodeId member) override;

    // StrictService
    quint64 highestStrictVersion() const override;
    void skipStrictVersions(quint64 upTo, std::function<void(Result<void>)> done) override;
    void finishOpenVotes(std::function<void(Result<void>)> done) const override;
    void changeStrictPrefixes(const StrictPrefixes& wanted, std::function<void(Result<void>)> done) override;

    // IndexService
    void addIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) override;
    void removeIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) override;
    std::vector<IndexView> indexes() const override;
    quint64 mendedIndexRows() const override;

    // RepairService
    int repairNow(std::optional<Slot> slot) override;
    void scrubNow() override;

private:
    class Impl;
    explicit Node(std::unique_ptr<Impl> impl);
    // Returns Unavailable while this node may not have heard of a finalize. A refusal for want of a protocol
    // version would then name a remedy that the operator has applied already.
    std::optional<Error> whyVersionMayBeStale() const;

    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
