// SPDX-License-Identifier: GPL-3.0-or-later
// One ringnode on a server: how it is started, and the scripts that look at it, start it and stop it. Plain
// values and text; RemoteCluster runs the scripts.
//
// FOLDER/n1/ holds the node's data/, its log (node.log, and node.log.old of the run before), its pid
// (node.pid), the name of its cluster (cluster.name) and its certificates (tls/). A relative folder is below
// the account's home.
#pragma once

#include "nodecore/base/result.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct RemoteNode {
    QString server; // for ssh
    QString name;
    QString cluster;
    QString folder; // the node's own, FOLDER/n1
    QString program;
    QString address; // of the server, on which the node listens
    int httpPort = 0;
    int peerPort = 0;
    QStringList join; // peer addresses
    QStringList arguments;

    QString httpAddress() const; // host:port
    QString peerAddress() const;
    // ringnode with all its arguments.
    QStringList command() const;
};

// The content of a node's files for TLS, as PEM.
struct NodeCertificates {
    QString authority;
    QString certificate;
    QString key;
};

// What lookScript() has found.
struct RemoteFindings {
    QString address;         // of the server, as the ssh connection reached it
    bool isMissing = false;  // there is no such program
    QString version;         // "ringnode 1.0"; empty if it cannot be run
    QString programProblem;  // why it cannot be run, in the server's words
    QString searchPath;      // $PATH
    QString cluster;         // the node's data belongs to this cluster; empty if there is none
    QString authority;       // the SHA-256 of the node's ca.crt in hexadecimal; empty if it has none
    bool holdsData = false;  // the node has run before
    QStringList neighbours;  // nodes in folders beside this one, as "n2 shop": its name and cluster
    bool holdsOther = false; // the folder holds files that are no node's
    QString unwritable;      // the folder that cannot be written; empty if all is well
    QList<int> portsInUse;   // of the node's two, by whatever program
    qint64 pid = 0;          // of the node; 0 if it does not run
    bool hasServed = false;  // in its last run
    QStringList log;         // its last lines
    friend bool operator==(const RemoteFindings&, const RemoteFindings&) = default;
};

// Only reads.
QString lookScript(const RemoteNode& node);
// Fails if the output is not that of the script.
[[nodiscard]] Result<RemoteFindings> findingsFrom(const QString& output);
// Says why the node cannot be started as things are, and what to do. Nothing if it can be, or runs already.
std::optional<QString> obstacle(const RemoteNode& node, const RemoteFindings& found);

// Writes the node's certificates, and starts the node in a session of its own, so that it survives the end of
// the ssh connection. The script contains the key, but gives it to no program as an argument.
QString startScript(const RemoteNode& node, const NodeCertificates& certificates);
// Sends SIGTERM, if the process still is this node.
QString stopScript(const RemoteNode& node);

} // namespace ringmaster
