// SPDX-License-Identifier: GPL-3.0-or-later
// The window's interface to a cluster: its state, and the actions on it. Tests provide their own sources. GUI
// thread; calls do not block.
#pragma once

#include "nodecore/admin/launch/node_processes.h"
#include "nodecore/admin/servers/job_request.h"
#include "nodecore/client/member_calls.h"
#include "ui/session/background_reads.h"
#include "ui/session/key_value_port.h"

#include <QElapsedTimer>
#include <QObject>

#include <memory>

namespace ringmaster {

class ClusterAccess;
class ServerShell;
struct ClusterHealth;
struct Finding;
struct ServerFacts;

// A process that has run for longer than this and does not answer is no longer called "starting".
inline constexpr qint64 longestStartSeconds = 30;

// Turns Running into Starting or Serving, as the members report it.
QList<ProcessStatus> withServing(QList<ProcessStatus> processes, const ClusterSnapshot& snapshot);
// Marks members whose process has ended or is paused as unreachable before the other nodes notice. Members
// whose process is not seen, and members that answer, remain unchanged.
ClusterSnapshot withProcesses(ClusterSnapshot snapshot, const QList<ProcessStatus>& processes);

class ClusterSource : public QObject {
    Q_OBJECT
public:
    enum class Phase {
        Starting, // nodes are starting, or none has answered yet
        Running,
        Failed,   // starting has failed; see problem()
        Stopping, // all nodes are stopping
        Stopped,
    };

    using QObject::QObject;

    virtual Phase phase() const = 0;
    virtual QString problem() const = 0; // why starting failed, for people; several lines
    virtual QString place() const = 0;   // the folder or address, for people

    virtual const ClusterSnapshot& snapshot() const = 0;
    qint64 snapshotAgeMs() const { return m_sinceSnapshot.isValid() ? m_sinceSnapshot.elapsed() : 0; }
    virtual QList<ProcessStatus> processes() const; // none is Running; empty unless managesProcesses()
    // The window can start and stop the nodes, on this machine or on servers.
    virtual bool managesProcesses() const = 0;
    // Null unless the cluster is managed on servers. Valid as long as the source.
    virtual const ServerFacts* serverFacts() const { return nullptr; }
    virtual std::shared_ptr<ServerShell> shell() const { return nullptr; }
    bool isOnServers() const { return serverFacts() != nullptr; }
    // The nodes are processes of this machine, in the folder place().
    bool isLocal() const { return managesProcesses() && !isOnServers(); }
    // The options that the nodes start with; empty unless managesProcesses().
    virtual NodeSettings settings() const { return {}; }
    // Empty if the node has no Redis port, or unless managesProcesses().
    virtual QString redisAddressOf(const QString& /*node*/) const { return {}; }
    // Reads and writes single keys.
    virtual KeyValuePort& port() = 0;
    // For the reads of single keys that no person has asked for.
    BackgroundReads& backgroundReads() { return m_backgroundReads; }
    // Makes all other requests to the cluster, through the reachable nodes.
    virtual NodeClient& client() = 0;
    // For data of a single member, such as its traces and hints. Valid as long as the source. If there is no
    // such member, all its calls fail.
    virtual NodeClient& clientOf(const QString& member);
    // askEachMember() for the members that are reachable. Calls ask(client, context, callback) for each.
    template <class T, class Ask>
    void askReachable(const MemberList& members, QObject* context, Ask ask,
                      std::function<void(const MemberAnswers<T>&)> done)
    {
        const auto askOne = [&](const MemberSnapshot& member, QObject* call, ClientCallback<T> answered) {
            ask(clientOf(member.name), call, std::move(answered));
        };
        askEachMember<T>(reachableMembers(members), context, askOne, std::move(done));
    }
    // checkHealth() of admin/health, with all that this source knows.
    virtual void checkHealth(const QList<Finding>& earlier, QObject* context,
                             std::function<void(ClusterHealth)> done);
    // Who the window is for a closed cluster; null for an open one. Valid as long as the source.
    virtual ClusterAccess* access() { return nullptr; }

    virtual void start() = 0;                           // also to try again after Failed
    virtual void act(const QString& node, NodeAct act); // refused unless managesProcesses()
    // The remedies of LocalCluster; refused() reports a failure. They do nothing unless isLocal().
    virtual void moveToFreePorts() {}
    virtual void setDataAside(const QString& /*name*/) {}
    virtual void readmitNode(const QString& /*name*/) {}
    // Starts a node named nextNodeName() with these additional arguments. Only if isLocal().
    virtual void startNewNode(const QStringList& /*arguments*/) {}
    virtual QString nextNodeName() const { return {}; }
    virtual void stopAll() {} // phase Stopped follows; only if isLocal()
    // The last lines of the node's log, also while the node is down. Only if isOnServers().
    virtual void readLog(const QString& /*name*/, QObject* /*context*/,
                         const std::function<void(Result<QStringList>)>& /*done*/)
    {}
    // Looks at the servers now, because a job has changed them.
    virtual void refreshServers() {}

Q_SIGNALS:
    void changed(); // anything above has changed
    // An unchanged event of the cluster's stream; see resources/manual/clients/http-api.md.
    void eventReceived(const QJsonObject& event);
    // An action was not possible. message: the reason, for people.
    void refused(const QString& message);

protected:
    // Null before start(), and unless managesProcesses().
    virtual NodeProcesses* nodeProcesses() const { return nullptr; }
    // Where clientOf() sends its requests; invalid if there is no such member.
    virtual QUrl addressOf(const QString& member) const;
    void noteNewSnapshot() { m_sinceSnapshot.start(); }

private:
    MemberClients m_clients;
    QElapsedTimer m_sinceSnapshot;
    BackgroundReads m_backgroundReads;
};

} // namespace ringmaster
