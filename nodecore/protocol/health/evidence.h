// SPDX-License-Identifier: GPL-3.0-or-later
// A snapshot with the conclusions that several rules of diagnose() need, and the rules themselves. Only for
// this folder.
#pragma once

#include "nodecore/base/duration_text.h"
#include "nodecore/protocol/health/diagnosis.h"

#include <functional>

namespace ringmaster {

class Evidence {
public:
    // given: must outlive this object.
    explicit Evidence(const HealthSnapshot& given);

    // Null if there is none.
    const NodeReport* reportOf(const QString& node) const;
    const ManagedNode* managed(const QString& node) const;
    // The node has sent a report, or a node that has sent one reaches it.
    bool isUp(const QString& node) const;
    // The time at which the last of these nodes was first missed; invalid if none says.
    QDateTime missedSince(const QStringList& nodes) const;

    // Those of all reports. port: a name of client_port.
    QList<PortProbe> probesOf(QLatin1StringView port) const;

    QStringList reporting(const std::function<bool(const NodeReport&)>& condition) const;
    QStringList membersWhere(const std::function<bool(const ManagedNode&)>& condition) const;
    // The nodes' servers, or the nodes themselves if the cluster is not on servers. Sorted, each once.
    QStringList placesOf(const QStringList& nodes) const;

    const HealthSnapshot& snapshot;
    const NodeReport* view = nullptr; // the report that reaches the most members; null without reports
    QStringList members;
    QMap<QString, QString> servers; // by node; empty unless the cluster is on servers
    bool isJobRunning = false;
};

// Chooses between two forms of a sentence by the number of names, and puts the names in for %1.
QString about(const QStringList& names, const QString& one, const QString& several);
// Says which requests fail, and which do not.
QString effectOf(const FailingSlots& failing, bool isFragile);

// Returns a finding if the observer is no longer part of the cluster, and so cannot judge the cluster.
std::optional<Finding> exclusionFinding(const Evidence& evidence);
// Returns a finding until the cluster's creation has ended. No other remedy works then.
std::optional<Finding> incompletenessFinding(const Evidence& evidence);
// True if the finding is to be expected while a server is in maintenance. age: in seconds.
bool isOfMaintenance(const Finding& finding, qint64 age, const Evidence& evidence);
// The servers that make the backups, if none of them has sent a report.
QStringList unheardBackupServers(const Evidence& evidence);

// Each returns its findings in any order. A finding needs a start only if the rule knows it.
QList<Finding> absenceFindings(const Evidence& evidence); // nodes and servers that are not there
QList<Finding> serverFindings(const Evidence& evidence);  // changed host keys, and former nodes that run
QList<Finding> networkFindings(const Evidence& evidence);
QList<Finding> clientFindings(const Evidence& evidence); // ports for clients, logins and access tokens
// Returns a finding if a port takes connections, and the probes' requests fail there.
std::optional<Finding> failedProbeFinding(const Evidence& evidence);
QList<Finding> precautionFindings(const Evidence& evidence); // what a cluster lacks for the next mishap
QList<Finding> storeFindings(const Evidence& evidence);
QList<Finding> backupFindings(const Evidence& evidence);
QList<Finding> upkeepFindings(const Evidence& evidence); // certificates, clocks, jobs, supervision and N

} // namespace ringmaster
