// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster of production Nodes in one thread and in virtual time. The network has delays, stores commit
// after a delay, and a crash loses uncommitted writes. A run is determined by its seed.
#pragma once

#include "nodecore/engine/node/node.h"
#include "tests/support/slow_read_store.h"
#include "tests/support/virtual_disk.h"
#include "tests/support/virtual_network.h"
#include "tests/support/watched_store.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace ringmaster {

// Preloads take a random time each, so they end in any order.
struct SlowReads {
    double misses = 0;   // share of the preloads of a MemoryDisk that have to wait; 0: no disk has slow reads
    Duration usually{0}; // the longest wait of nine in ten
    Duration atWorst{0};
};

struct VirtualClusterConfig {
    int nodes = 3;
    quint64 seed = 1;
    NodeConfig node = {}; // the cluster sets name, addresses and join
    Duration commitDelay = std::chrono::microseconds(300);
    // Start each life of a node at a different monotonic time, as after a reboot.
    bool clocksDiffer = false;
    // Creates the disk of a node; default: a MemoryDisk.
    std::function<std::unique_ptr<VirtualDisk>(int node)> makeDisk = {};
    SlowReads slowReads = {};
};

class VirtualCluster {
public:
    explicit VirtualCluster(VirtualClusterConfig config);
    ~VirtualCluster();

    int size() const { return static_cast<int>(m_machines.size()); }
    // Starts all nodes and runs until each is READY and reaches the others. Returns false after a virtual
    // minute.
    [[nodiscard]] bool startAll();

    void start(int i); // the node must be down; it stays down if its store is claimed
    // Kills the node. Uncommitted batches are lost, except the oldest `survivors`, which reached the disk.
    void crash(int i, size_t survivors = 0);
    // Cuts the power. A relaxed store also loses the batches that it acknowledged since its last sync, except
    // the oldest `unsyncedLeft`.
    void losePower(int i, size_t unsyncedLeft = 0);
    // Stops the node cleanly; its store loses nothing.
    void stop(int i);
    bool isUp(int i) const { return m_machines[size_t(i)]->node != nullptr; }
    // Kills the node and empties its disk.
    void loseStore(int i);
    // Kills the node and restores an older state of its disk.
    void restoreStore(int i, const VirtualDisk::Backup& backup, VirtualDisk::Restored how);
    // Does what "ringnode --rejoin" does with a claimed store. The node must be down.
    void setAsideAndStart(int i);
    // watcher: called when the members have rejected a node's store. The node has ended, and its disk is
    // unchanged. Unless the verdict is Stop, the node then starts with a new store, as ringnode does.
    using VerdictWatcher = std::function<void(int node, StoreVerdict verdict)>;
    void watchVerdicts(VerdictWatcher watcher) { m_verdictWatcher = std::move(watcher); }
    // Takes effect at the next start of the node.
    void setRelaxed(int i, bool relaxed) { m_machines[size_t(i)]->isRelaxed = relaxed; }
    void pause(int i);
    void resume(int i);
    int addNode(); // returns its index; the node is not started

    // The configuration for the next start of node i.
    NodeConfig& configOf(int i) { return m_machines[size_t(i)]->config; }
    // Sets the time between a write and its commit. A pending commit takes the new delay from now on.
    void setCommitDelay(int i, Duration delay);
    // For the reads that begin from now on. REQUIRES: the nodes have started with slow reads.
    void setSlowReads(const SlowReads& reads) { m_config.slowReads = reads; }
    bool isPaused(int i) const { return m_machines[size_t(i)]->paused; }
    Node& node(int i) { return *m_machines[size_t(i)]->node; }
    VirtualDisk& disk(int i) { return *m_machines[size_t(i)]->disk; }
    // Only for nodes with a MemoryDisk.
    MemoryStore& store(int i) { return static_cast<MemoryDisk&>(disk(i)).memory(); }
    // The start of node i's current or latest life.
    MonoTime startedAt(int i) const { return m_machines[size_t(i)]->startedAt; }
    VirtualClock& clock(int i) { return m_machines[size_t(i)]->clock; }
    VirtualNetwork& network() { return m_network; }
    EventQueue& queue() { return m_queue; }
    QString address(int i) const { return m_machines[size_t(i)]->config.peerAddress; }
    const QStringList& log() const { return m_log; }
    // watcher: called for each log line of every node.
    using LogWatcher = std::function<void(int node, const QString& line)>;
    void watchLog(LogWatcher watcher) { m_logWatcher = std::move(watcher); }

    // watcher: called for each batch before the store gets it. Takes effect for nodes that start later.
    using WriteWatcher = std::function<void(int node, const WriteBatch& batch)>;
    void watchWrites(WriteWatcher watcher) { m_writeWatcher = std::move(watcher); }
    const WriteWatcher& writeWatcher() const { return m_writeWatcher; }

    // A store between each node and its disk, as NodeHost has for the change log.
    struct StoreLayer {
        std::function<Store&(int node, Store& disk)> open; // before each start; returns the node's store
        std::function<void(int node)> started;
    };
    void setStoreLayer(StoreLayer layer) { m_storeLayer = std::move(layer); }

    void runFor(Duration duration) { m_queue.runFor(duration); }
    [[nodiscard]] bool runUntil(const std::function<bool()>& condition,
                                Duration limit = std::chrono::seconds(60))
    {
        return m_queue.runUntil(condition, limit);
    }

    // Send a request through node i and run the cluster until the answer arrives.
    RequestResult<GetResponse> get(int i, const QByteArray& key, RequestOptions options = {});
    RequestResult<PutResponse> put(int i, const QByteArray& key, SiblingSet::Content content,
                                   const VersionVector& context = {}, RequestOptions options = {});

    // Call this after calling the node directly, so that its timers and commits are scheduled.
    void touched(int i);

private:
    struct Machine;
    void end(Machine& machine);
    void followVerdictLater(Machine& machine);
    Store& withSlowReads(Machine& machine);
    void readLater(Machine& machine, std::function<void()> step);
    void commitLater(Machine& machine);
    void wakeLater(Machine& machine);

    VirtualClusterConfig m_config;
    EventQueue m_queue;
    VirtualNetwork m_network;
    SeededRandom m_random;
    QStringList m_log;
    LogWatcher m_logWatcher;
    WriteWatcher m_writeWatcher;
    std::optional<StoreLayer> m_storeLayer;
    VerdictWatcher m_verdictWatcher;

    struct Machine final : NodeObserver, Log {
        Machine(EventQueue& queue, quint64 seed)
            : clock(queue)
            , random(seed)
        {}
        void write(const LogEntry& entry) override;

        NodeConfig config;
        int number = 0;
        Duration commitDelay{0};
        VirtualClock clock;
        SeededRandom random;
        std::unique_ptr<VirtualDisk> disk;
        std::unique_ptr<SlowReadStore> slowed;
        std::unique_ptr<WatchedStore> watched; // wraps the store if a WriteWatcher is set
        MonoTime startedAt;
        std::unique_ptr<Node> node;   // null while it is down
        quint64 life = 0;             // events of earlier lives are ignored
        std::optional<MonoTime> wake; // in queue time
        bool commitComing = false;
        quint64 commit = 0; // number of the scheduled commit; earlier events are ignored
        bool paused = false;
        bool isRelaxed = false;
        VirtualCluster* cluster = nullptr;
    };
    std::vector<std::unique_ptr<Machine>> m_machines;
};

Key keyOf(const QByteArray& bytes);
// The sorted values of a set; a tombstone is "(deleted)".
QByteArrayList valuesOf(const SiblingSet& set);

} // namespace ringmaster
