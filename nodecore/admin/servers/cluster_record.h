// SPDX-License-Identifier: GPL-3.0-or-later
// DIR/cluster.json of a cluster on servers: all that a machine with ssh must know to manage it. Each server
// keeps a copy. It holds no private key. resources/manual/internals/formats.md describes the file.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/base/result.h"

#include <QDateTime>
#include <QUrl>

namespace ringmaster {

struct NodeRecord {
    enum class Phase {
        New, // not on the ring yet; only such a node is ever given a key
        Member,
        Retired, // its key is revoked, and its name is never used again
    };
    QString name;
    Phase phase = Phase::New;
    QString server;  // as it was first named for ssh
    QString folder;  // of the cluster on that server; absolute
    QString address; // on which the node listens
    int httpPort = 0;
    int peerPort = 0;
    int place = 0; // among the nodes of its server, from 0
    QString zone = {};
    QString replaces = {};
    QString build = {}; // a folder in builds/ on the server
    QString previousBuild = {};
    NodeSettings settings = {}; // differ from the cluster's only during a Configure
    bool isLeftBehind = false;  // it was retired while its files could not be removed
    QString certificate = {};   // PEM
    QString peerHost = {};      // on which it listens for peers, if that is not `address`
    bool isRefilled = false;    // it is New on its server, but the ring has a member of its name

    QUrl url() const;
    QString peerAddress() const;
    QString redisAddress() const;         // empty if it has no Redis port
    QDateTime certificateExpires() const; // invalid if it has no certificate
    friend bool operator==(const NodeRecord&, const NodeRecord&) = default;
};

struct ClusterRecord {
    static constexpr int oldestFormat = 2; // format 1 is a local cluster: see ClusterFile
    static constexpr int newestFormat = 3;
    static constexpr int maxNodes = 100;

    QString id;
    QString name;
    qint64 revision = 0; // grows with each change
    QString authority;   // the text of ca.crt, with its revocations
    NodeSettings settings;
    QString serverFolder;           // as it was first named, for further servers
    QList<NodeRecord> nodes;        // only ever appended to
    QList<NodeRecord> formerPlaces; // nodes as they were before a replacement that has kept their names
    std::optional<BackupSchedule> backup;
    std::optional<JobRequest> unfinished; // a job that runs, was interrupted, or has failed

    // Of this machine alone; the servers' copies lack them.
    qint64 sharedRevision = 0; // the latest one that a server is known to have had
    QString sshConfig;
    QMap<QString, QString> aliases; // how this machine names a server for ssh, if not as the record does

    // Null if there is no such node.
    const NodeRecord* node(const QString& nodeName) const;
    NodeRecord* node(const QString& nodeName);
    Error noSuchNode(const QString& nodeName) const;
    // These leave retired nodes out.
    QList<NodeRecord> activeNodes() const;
    QList<NodeRecord> nodesOn(const QString& server) const;
    QStringList servers() const;
    QList<QUrl> urls() const;

    // True if the node is on that server, under the record's name or this machine's.
    bool isOn(const NodeRecord& each, const QString& server) const;
    QString sshNameOf(const QString& server) const { return aliases.value(server, server); }
    QString nextNodeName() const;

    // True if the folder's cluster.json is such a record, and not that of a local cluster.
    static bool isIn(const QString& folder);
    // Fails with Absent, Newer or Damaged.
    [[nodiscard]] static Result<ClusterRecord> read(const QString& folder);
    [[nodiscard]] Result<void> write(const QString& folder) const;
    // The copy for the servers. source: names the copy in errors.
    QByteArray copy() const;
    [[nodiscard]] static Result<ClusterRecord> fromCopy(const QByteArray& json, const QString& source);

    friend bool operator==(const ClusterRecord&, const ClusterRecord&) = default;
};

// Usually ~/.local/share/ringmaster/servers/NAME.
QString defaultRecordFolder(const QString& cluster);
// What --dir means: the folder of the cluster on servers that has this name, unless a folder of that name
// holds a cluster.
QString clusterFolderNamed(const QString& named);

} // namespace ringmaster
