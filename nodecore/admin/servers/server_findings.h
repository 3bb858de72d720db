// SPDX-License-Identifier: GPL-3.0-or-later
// What the scripts in scripts/look.sh tell about a server, as values.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/server_status.h"

#include <QSet>

namespace ringmaster {

// The output of a script: lines "KEY TEXT". A key may repeat.
class ToldFacts {
public:
    explicit ToldFacts(const QString& output = {});

    bool has(const QString& key) const { return m_lines.contains(key); }
    QString line(const QString& key) const { return lines(key).value(0); }
    QStringList lines(const QString& key) const { return m_lines.value(key); }
    QByteArray file(const QString& key) const; // the lines, each with its end

private:
    QMap<QString, QStringList> m_lines;
};

struct NodeFindings {
    ProcessStatus process;
    QString cluster;       // its name
    QString generation;    // of the running process: see generationOf()
    bool hasKey = false;   // and a certificate; a member's have no flaw
    bool hasStore = false; // of a member; also if a locked folder may hide one
    bool isHeld = false;   // a member whose process, store or key is there
};

struct ServerFindings {
    ServerStatus status;               // without its nodes
    QMap<QString, NodeFindings> nodes; // all in the folder, of whichever cluster
    QString clusterId;                 // of the folder; empty if it belongs to none
    QByteArray record;                 // empty if there is none, or if it has the revision that was asked for
    bool hasSystemd = false;
    bool lingers = false;
    bool hasTimer = false; // for backups
    QString account;

    // Only ServerAgent::examine() fills these in.
    QString folder; // absolute
    QString kernel;
    QString architecture;
    QStringList lackingTools;
    QString installed;        // the path of the ringnode that was asked for; empty if there is none
    QString installedVersion; // its answer to --version
    QList<std::pair<QString, int>> listeners; // address and port; an empty address is a wildcard
    QString unwritable;                       // the folder or its parent, if the account cannot write it
    bool isOnNetworkDisk = false;
    QStringList entries; // of the folder
    QStringList builds;
    QString lockHolder;
    qint64 clockAheadSeconds = 0; // of this machine's

    // Unknown if the server does not answer, and Missing unless it holds the node for this cluster.
    ProcessStatus processOf(const QString& node, const QString& cluster) const;
    // Names the node's flaws and the job that mends them; empty if there are none.
    QString problemOfFiles(const QString& node) const;
    bool isPortTaken(const QString& address, int port) const;
    // Says that the folder cannot be written, and what to do; empty if it can. REQUIRES: examine().
    QString problemOfDisk() const;
    // What lets the nodes return after a reboot, as a sentence.
    QString rebootRemedy() const;
};

// Those of the node, and those that concern its whole server.
QList<FileFlaw> flawsOf(const ServerStatus& server, const QString& node);
// "On db2, n2/run is empty, and n2/tls is locked."
QString textOfFlaws(const QString& server, const QList<FileFlaw>& flaws);
// True if only a restart of the node mends the flaw.
bool needsRestart(const FileFlaw& flaw);
// True if only a new key mends the flaw.
bool needsNewKey(const FileFlaw& flaw);

ServerFindings findingsFrom(const QString& server, const ToldFacts& told);
ServerFindings silentServer(const QString& server, const QString& problem);
// With the processes of the record's nodes.
ServerStatus statusOf(const ServerFindings& found, const ClusterRecord& record);

} // namespace ringmaster
