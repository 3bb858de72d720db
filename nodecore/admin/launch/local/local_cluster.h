// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster of ringnode processes on this machine, kept in one folder. DIR/cluster.json lists the nodes, and
// DIR/<name>/ is the folder of each node.
//
// The processes continue after this object is destroyed, and are found again when the folder is opened next
// time. A node that cannot start does not keep the others from starting.
#pragma once

#include "nodecore/admin/launch/local/node_process.h"

#include <QList>
#include <QObject>
#include <QUrl>

#include <functional>
#include <memory>

namespace ringmaster {

struct ClusterFile;

struct LocalClusterSpec {
    QString folder;
    QString cluster = QStringLiteral("local");
    int nodes = 3;
    int basePort = 8100; // node i serves HTTP on basePort + i, starting at i = 1
    int peerBasePort =
        7100; // and peers on peerBasePort + i. If either is 0, free ports are chosen once and kept
    int avroBasePort = 0;   // node i serves Avro on avroBasePort + i; 0: no node does
    QStringList zones = {}; // the nodes take them in turn; empty: no zones
    QStringList extraArguments;
    QString program;                      // path of ringnode; empty: next to this program, or in PATH
    QList<QStringList> ownArguments = {}; // for each node in turn; not saved in cluster.json
};

class LocalCluster : public QObject, public NodeProcesses {
    Q_OBJECT
public:
    // Opens the cluster in spec.folder. If there is a cluster.json, its nodes and ports replace those of the
    // spec; otherwise one is created. Fails without changes if the folder cannot be used or contains other
    // files.
    [[nodiscard]] static Result<std::unique_ptr<LocalCluster>> open(LocalClusterSpec spec);
    ~LocalCluster() override; // does not stop the processes; see stopAll()

    void act(const QString& name, NodeAct act) override;
    QList<ProcessStatus> status() const override;

    const LocalClusterSpec& spec() const;
    QString program() const;                  // the ringnode that is started
    const QList<NodeProcess*>& nodes() const; // owned by this object; nodes are never removed
    NodeProcess* node(const QString& name) const;
    QList<QUrl> urls() const;
    // True if the node was removed from the ring, as far as learnMembers() or the last start has heard. Its
    // folder is kept.
    bool isRemoved(const NodeProcess& node) const;

    // Asks the cluster for its members, and keeps what changes the next start in cluster.json. Then calls
    // done, also if no node answers.
    void learnMembers(std::function<void()> done);
    // Starts all nodes that do not run. A removed node is started until it has handed over its data. Emits
    // nodeFailed() for each failure, and at the end allServing() or startFailed().
    void startAll();
    // Sends SIGTERM to all nodes, and SIGKILL after 10 s. Emits stopped() when none is running.
    void stopAll();
    // Adds a node to the cluster, starts it, and lets it join. Its name is nextName(); it gets the next free
    // ports. arguments: additional ones that are not saved in cluster.json.
    [[nodiscard]] Result<NodeProcess*> addNode(const QStringList& arguments = {});
    QString nextName() const;
    // Takes note of what other programs have done: nodes that they have added to cluster.json or moved to
    // other ports, and NodeProcess::followOthers(). Cheap enough to call a few times a second.
    void followOthers();
    // Lets the nodes that do not run start with what cluster.json says now.
    void rereadFile();
    bool anyRunning() const;

    // The remedies for a NodeObstacle. Each starts the nodes that it helps, and none deletes anything.

    // Gives all nodes whose ports are in use free ones, and keeps these in cluster.json.
    [[nodiscard]] Result<void> moveToFreePorts();
    // Moves the node's store into a folder beside it, and returns that folder. The node starts empty, and the
    // other members fill it. Fails without changes if no other node serves.
    [[nodiscard]] Result<QString> setDataAside(NodeProcess& node);
    // Starts a removed node as a new member outside the ring. Its old store is set aside.
    void readmit(NodeProcess& node);

Q_SIGNALS:
    void allServing(); // every node serves, is outside the ring or was removed
    // A node did not start. Emitted once per node, as soon as it is known.
    void nodeFailed(const QString& message);
    // The start has ended and some nodes do not serve; the others continue. message: one paragraph per failed
    // node.
    void startFailed(const QString& message);
    void stopped();
    void nodeAdded(ringmaster::NodeProcess* node);

private:
    class Impl;
    explicit LocalCluster(std::unique_ptr<Impl> impl);
    const ClusterFile& file() const;
    [[nodiscard]] Result<void> replaceFile(const ClusterFile& next);
    void startWithPresentSpec(NodeProcess& node, const QStringList& onceArguments = {});

    std::unique_ptr<Impl> m_impl;
};

// Returns the nodes that are still started, in the order of cluster.json; none if the folder holds no local
// cluster. Reads a few small files for each node, and waits for no node, so none is Serving.
QList<ProcessStatus> localProcessesIn(const QString& folder);

} // namespace ringmaster
