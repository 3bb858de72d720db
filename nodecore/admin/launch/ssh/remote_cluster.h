// SPDX-License-Identifier: GPL-3.0-or-later
// Checks, starts and stops the nodes of a cluster on servers, over ssh. Copies only certificates there:
// ringnode must be installed on each server. The cluster is closed; see LaunchAuthority.
//
// First check(), which only reads. Then commands() says exactly what start() will run. The nodes of a new
// cluster start one after the other, so that they get even shares of the ring; later they start at the same
// time. They continue when this object or the connection ends; a later RemoteCluster with the same spec finds
// them.
#pragma once

#include "nodecore/admin/launch/ssh/launch_authority.h"
#include "nodecore/admin/servers/ssh/ssh.h"

#include <QObject>
#include <QUrl>

#include <memory>
#include <vector>

namespace ringmaster {

struct RemoteClusterSpec {
    QString cluster = QStringLiteral("remote");
    // One node each, named n1, n2, ... A server that is listed several times gets several nodes, on the next
    // ports.
    QStringList servers;
    QString folder = QStringLiteral("ringmaster"); // below the account's home, or absolute
    QString program = QStringLiteral("ringnode");
    int httpPort = 8101;
    int peerPort = 7101;
    friend bool operator==(const RemoteClusterSpec&, const RemoteClusterSpec&) = default;
};

struct RemoteNodeState {
    enum class Stage {
        Unchecked,
        Checking,
        Blocked, // cannot be reached or started; see problem
        Ready,   // can be started
        Starting,
        Serving,
        Failed, // was started and ended; see problem
        Stopping,
    };
    RemoteNode node;
    Stage stage = Stage::Unchecked;
    QString problem; // for people, with what to do
    RemoteFindings found;
};

class RemoteCluster : public QObject {
    Q_OBJECT
public:
    static constexpr int maxNodes = 100;

    // Fails with a reason for people if the spec cannot be used. Connects to nothing yet.
    [[nodiscard]] static Result<std::unique_ptr<RemoteCluster>> open(const RemoteClusterSpec& spec,
                                                                     Ssh ssh = {});

    const std::vector<RemoteNodeState>& nodes() const { return m_nodes; }
    bool isBusy() const; // a server is being asked, or a node starts or stops
    // Every server was checked, and some node is ready. A new cluster needs all of them; a node of an
    // existing one that cannot start does not stop the others.
    bool canStart() const;
    bool canStop() const; // some node runs
    // What start() runs: for each ready node the ssh command, and the script that it carries, with
    // placeholders for the certificates and the key.
    QString commands() const;
    // Of the serving nodes.
    QList<QUrl> urls() const;
    // Usually ~/.local/share/ringmaster/authorities/NAME-1a2b3c4d; the first start() creates it.
    QString authorityFolder() const { return m_authority.folder(); }
    // The files with which a client signs in as root. Fails with Foreign if no serving node trusts this
    // machine's authority.
    [[nodiscard]] Result<CredentialFiles> rootFiles() const;

    void check();
    void start(); // does nothing unless canStart()
    void stop();

Q_SIGNALS:
    void changed();

private:
    using Stage = RemoteNodeState::Stage;

    RemoteCluster(std::vector<RemoteNodeState> nodes, Ssh ssh, const QString& authorityFolder);
    void look(size_t index);
    bool holdsData() const; // any of them
    QString misplaced(const RemoteNodeState& state) const;
    QString foreignAuthority(const RemoteNodeState& state) const;
    void take(size_t index, const Result<QString>& output);
    void follow(size_t index, const RemoteFindings& found);
    void connectNodes();
    void startNext();
    void start(size_t index);
    void stop(size_t index);
    void setStage(size_t index, Stage stage, const QString& problem = {});

    std::vector<RemoteNodeState> m_nodes;
    Ssh m_ssh;
    LaunchAuthority m_authority;
    std::vector<int> m_looks; // by node: counts look(), so that only the answer to the latest one counts
    std::vector<int> m_waits; // by node: how often it was looked at since its stage began
    bool m_starting = false;
    bool m_isFounding = false; // this start
};

} // namespace ringmaster
