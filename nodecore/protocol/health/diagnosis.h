// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the list of findings from a snapshot. A node and a manager call the same function; the manager's
// snapshot also has what only processes and servers can tell. Pure.
#pragma once

#include "nodecore/protocol/health/finding.h"
#include "nodecore/protocol/health/node_report.h"

#include <expected>

namespace ringmaster {

// With less free space a store refuses values. It notices that at its next write, which a report brings
// about.
inline constexpr qint64 fullDiskFreeBytes = 16LL << 20;

inline bool isDiskFull(const NodeReport& report)
{
    return report.diskBytes > 0 && report.freeBytes < fullDiskFreeBytes;
}

// A node as its manager finds it, without asking the node.
struct ManagedNode {
    enum class State : std::uint8_t {
        Unknown, // its server does not answer
        Missing, // its server does not hold it
        Running,
        Paused,
        Stopped, // on purpose
        Ended,
        Damaged, // it has ended, and cannot start with its store
    };
    QString name;
    QString server = {}; // empty on a local cluster
    State state = State::Unknown;
    QString problem = {}; // a sentence that explains the state
    qint64 uptimeSeconds = 0;
    bool isMember = true;       // false: a job has not brought it onto the ring yet
    bool hasNewHostKey = false; // which is why its state is Unknown
    bool hasLostAddress = false;
    bool isServerFull = false;
    bool isServerBehind = false; // it has missed a job
    bool needsNewKey = false;    // the cluster no longer accepts its certificate, whatever the time
    QDateTime certificateExpires = {};
    QString rebootRemedy = {};     // empty if it returns after a reboot
    QString flaws = {};            // a sentence about the files on its server that are missing or unusable
    bool needsOnlyRestart = false; // to mend them
};

struct ManagerFacts {
    QList<ManagedNode> nodes = {};
    QMap<QString, QStringList> leftovers = {}; // by server: former nodes that run there
    bool isOnServers = false;
    bool holdsAuthority = false;
    bool isAuthoritySaved = false; // as far as this machine knows
    QDateTime loginExpires = {};   // the certificate with which the manager signs in
    bool isJobRunning = false;
    QString maintainedServer = {}; // whose turn in a maintenance has begun and not ended
    QString unfinishedJob = {};    // its title
    bool isIncomplete = false;     // that job is the cluster's creation or rebuild
};

struct HealthSnapshot {
    QString cluster = {};
    QDateTime now = {};
    QString observer = {}; // the node that has gathered the reports; empty for a manager
    QString observerAddress = {};
    QList<NodeReport> reports = {};
    QMap<QString, QString> unheard = {}; // by node, or by address: why it has sent no report
    QStringList refusers = {};           // the members that have rejected the observer's certificate
    bool isObserverRemoved = false;
    std::optional<ManagerFacts> manager = {};
    QList<Finding> earlier = {}; // a finding that still holds keeps its start

    // Takes the answer to a request for a report. node: its name, or its address if the name is not known.
    void take(const QString& node, const std::expected<QJsonObject, QString>& answer, const QDateTime& asked);
};

ClusterHealth diagnose(const HealthSnapshot& snapshot);
// True if at least half of the members are up on the observer's side, and the cluster has not excluded the
// observer. Any other node may be a leftover that outlives the cluster.
bool speaksForCluster(const HealthSnapshot& snapshot);

} // namespace ringmaster
