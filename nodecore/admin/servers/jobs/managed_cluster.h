// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster on servers during one job: its record, what its servers have told, and the locks. Calls block.
// Steps that run at the same time may use the const functions.
#pragma once

#include "nodecore/admin/servers/cluster_authority.h"
#include "nodecore/admin/servers/jobs/ring_steps.h"
#include "nodecore/admin/servers/server_agent.h"

#include <QThread>

namespace ringmaster {

class ManagedCluster {
public:
    ManagedCluster(QString clusterFolder, ServerShell& shell, Job& itsJob);
    ~ManagedCluster(); // releases the servers
    Q_DISABLE_COPY_MOVE(ManagedCluster)

    // Reads the record, examines its servers, and takes the newest copy.
    [[nodiscard]] Result<void> open();
    // Examines those of these servers of the record that have not been yet.
    void examineKnown(QStringList servers);
    // For a job that plans further steps when the first ones are done. Leaves out servers that were silent.
    void examineAgain();
    // Examines servers that the record need not have, and keeps the findings under these names.
    void examine(const QStringList& servers, const QString& serverFolder);
    // Lets this process reach the nodes and sign in. Changes nothing on a server.
    [[nodiscard]] Result<void> connectToNodes() const;

    // Fails unless some server holds the cluster: only the servers know whether this machine's record is
    // current.
    [[nodiscard]] Result<void> checkAnyPresent() const;
    // Fails while a job of another machine runs.
    [[nodiscard]] Result<void> checkLocks() const;
    // Fails with the problem of each server that does not answer, lacks a member, or cannot write. remedy: a
    // sentence.
    [[nodiscard]] Result<void> checkAllPresent(const QString& remedy) const;

    // Keeps other jobs off the servers that hold the cluster, as long as this object lives.
    [[nodiscard]] Result<void> lock();
    // Makes the folder on a server the cluster's, and locks it.
    [[nodiscard]] Result<void> claim(const QString& server) const;
    // The server no longer holds the cluster.
    void release(const QString& server) const;
    // Writes the record here, then on the servers that hold the cluster, with their nodes' files.
    [[nodiscard]] Result<void> save();

    // Its changes are refused after the next save().
    ServerAgent agent(const QString& server) const;
    ClusterAuthority authority() { return {folder, record}; }
    // As it was when the job began.
    ProcessStatus processOf(const NodeRecord& node) const;
    bool holdsCluster(const QString& server) const;
    // Returns why the node's files cannot be changed now; empty if they can.
    QString whyUnchangeable(const NodeRecord& node) const;
    // True if that server has the node itself, and not what the node has left there before a replacement.
    bool holdsNode(const ServerFindings& server, const NodeRecord& node) const;
    QString hostNameOf(const QString& server) const; // see ServerShell
    bool hasOutdatedCopy() const;                    // on some server that holds the cluster
    // Of the members; a new node may not know the cluster yet.
    QList<QUrl> memberUrls() const;
    // Fails with PreconditionFailed if the node's process has ended or keeps crashing.
    ProcessCheck checkOf(const QString& node) const;

    const QString folder;
    Job& job;
    ClusterRecord record;
    QMap<QString, ServerFindings> found; // by server
    bool isBesideUnfinished = false;     // the record's unfinished job is another one, and stays

private:
    QStringList heldServers() const;
    void renewLocks(const std::stop_token& stop) const;

    ServerShell& m_shell;
    QString m_lockOwner;
    std::stop_source m_stopRenewing;
    std::unique_ptr<QThread> m_renewer;
    mutable std::mutex m_mutex;                // guards m_held
    mutable QMap<QString, ServerAgent> m_held; // the servers that this job has locked
};

} // namespace ringmaster
