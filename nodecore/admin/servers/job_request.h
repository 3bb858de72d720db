// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator asks of a managed cluster. Plain values.
#pragma once

#include "nodecore/admin/servers/backup_schedule.h"

#include <QJsonObject>
#include <QMap>
#include <QStringList>

#include <optional>

namespace ringmaster {

// Options of ringnode by their names without dashes. A flag has the value "true". "redis" and "avro" have a
// port, to which further nodes of a server add 1, 2, ...
using NodeSettings = QMap<QString, QString>;

// Each kind lists the fields of JobRequest that it reads. Those marked * also work on a local cluster.
enum class JobKind {
    Create,       // cluster, servers, the placement, settings, the programs; authority; rebuilds
    Start,        // all nodes that do not run; addresses, peerAddresses; also does what is owed to servers
    Rejoin,       // * nodes, storeRemedy
    Mend,         // nodes, or none for all; the programs, if no server has the build; isForced
    Stop,         // all nodes; they stay down
    Add,          // servers, the placement, the programs
    Replace,      // nodes, and one of servers for each; the placement, the programs
    Retire,       // * nodes; isForced
    Configure,    // * settings, unset
    Upgrade,      // the programs
    GoBack,       // to the build before the last upgrade, also before an unfinished one
    Maintain,     // servers, or all of them; command, reboots; isForced
    Renew,        // the certificates
    NewAuthority, // isForced
    Schedule,     // backup; nothing ends the schedule
    BackUp,       // now, as the schedule would
    Adopt,        // servers, of which one is enough; cluster and serverFolder if known; authority; installed
    Destroy,      // * cluster, as the user has typed it
    Continue,     // the unfinished job
    Abandon,      // forgets the unfinished job, and keeps what it has done
};

// What a node does at its next start with a store that it has refused. These are options of ringnode.
enum class StoreRemedy {
    Rejoin,    // sets the store aside; the other members refill the node
    Rebuild,   // keeps what can be read of a damaged store
    TrustCopy, // serves from an outdated store
};

struct MaintenanceProgress {
    QStringList done = {}; // servers
    QString server = {};   // whose turn has begun; empty between two turns
    qint64 turn = 0;       // tells this turn from the server's earlier ones
    friend bool operator==(const MaintenanceProgress&, const MaintenanceProgress&) = default;
};

struct JobRequest {
    JobKind kind = JobKind::Start;
    QString cluster = {};
    QStringList servers = {}; // as for ssh
    QStringList nodes = {};   // the name of a server stands for all its nodes

    // The placement of new nodes.
    int nodesPerServer = 1;
    QStringList zones = {};                    // the servers take them in turn
    QMap<QString, QString> addresses = {};     // by server; otherwise the address at which ssh has reached it
    QMap<QString, QString> peerAddresses = {}; // by server, if the nodes have a network of their own
    QString serverFolder = {};                 // absolute or below the home; empty: ringmaster/CLUSTER
    int httpPort = 8101;                       // further nodes of a server take the next ports
    int peerPort = 7101;

    NodeSettings settings = {};
    QStringList unset = {};

    // The programs. A server gets the first that fits its architecture: one of `bundles`, the programs of
    // this machine, or the ringnode in its PATH. A new node of a cluster gets the cluster's build instead.
    QStringList bundles = {};
    QString programFolder = {}; // of this machine; empty: beside this program
    QString installed = {};     // a ringnode on the servers; nothing is uploaded then

    // Upgrade fills this in, by server, so that another machine continues with the same builds.
    QMap<QString, QString> chosenBuilds = {};

    QString command = {}; // for sh, on a server whose nodes are stopped
    bool reboots = false;
    MaintenanceProgress progress = {}; // Maintain fills this in

    std::optional<ScheduleChange> backup = {};
    // Create: the new cluster succeeds a lost one, and gets its keys, users and settings from a backup.
    bool rebuilds = false;
    QString backupFolder = {};            // of this machine
    std::optional<int> backupNumber = {}; // by default the newest

    QString authority = {}; // a folder with the cluster's ca.key
    QString sshConfig = {}; // Create and Adopt keep it in the record
    StoreRemedy storeRemedy = StoreRemedy::Rejoin;
    bool isForced = false; // accepts that keys are left with fewer replicas

    friend bool operator==(const JobRequest&, const JobRequest&) = default;
};

QString wordOf(JobKind kind);         // "create", "go-back"
QString optionOf(StoreRemedy remedy); // "rejoin", "trust-copy"
// True if the record keeps such a job until it is done. The others are simply repeated after an interruption,
// and may run beside an unfinished job.
bool isKeptInRecord(JobKind kind);
// "Upgrading, one node at a time", "Retiring n2".
QString titleOf(const JobRequest& request);
QJsonObject toJson(const JobRequest& request);
std::optional<JobRequest> jobRequestFrom(const QJsonObject& object);

} // namespace ringmaster
