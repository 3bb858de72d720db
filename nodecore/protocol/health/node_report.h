// SPDX-License-Identifier: GPL-3.0-or-later
// What one node says of itself, of its links, and of its server. Plain values. Each struct lists its fields
// once, for both directions; see answers/fields.h.
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QMap>
#include <QStringList>

#include <optional>

namespace ringmaster {

struct Availability;

// Out of slotCount: the slots for which requests through this node fail. See Availability.
struct FailingSlots {
    int reads = 0;
    int writes = 0;
    int strictKeys = 0;
    int ranges = 0;

    static FailingSlots of(const Availability& availability);
    bool isAny() const { return reads > 0 || writes > 0 || strictKeys > 0 || ranges > 0; }
    friend bool operator==(const FailingSlots&, const FailingSlots&) = default;

    static void fields(auto& json, auto& failing)
    {
        json("reads", failing.reads);
        json("writes", failing.writes);
        json("strict_keys", failing.strictKeys);
        json("ranges", failing.ranges);
    }
};

// The ports for clients, as probes name them.
namespace client_port {
inline constexpr QLatin1StringView http("HTTP");
inline constexpr QLatin1StringView redis("Redis");
inline constexpr QLatin1StringView avro("Avro");
} // namespace client_port

// The latest request that the reporting node has sent to a member's port for clients, over a new connection.
struct PortProbe {
    QString node;
    QString port;
    QString address = {};
    bool hasPassed = false; // false also while the answer is outstanding
    bool hasEverPassed = false;
    bool isClosed = false; // the failure is that of the connection, and not of the request
    qint64 failingMs = 0;  // from the first to the latest of the failures in a row
    QString problem = {};  // of the latest failure
    friend bool operator==(const PortProbe&, const PortProbe&) = default;

    static void fields(auto& json, auto& probe)
    {
        json("node", probe.node);
        json("port", probe.port);
        json("address", probe.address);
        json("passed", probe.hasPassed);
        json("ever_passed", probe.hasEverPassed);
        json("closed", probe.isClosed);
        json("failing_ms", probe.failingMs);
        json("problem", probe.problem);
    }
};

// Refusals for one reason, each within a minute of the one before.
struct RefusedLogins {
    QString user;          // empty unless the cluster has this user
    QString reason;        // a clause: "its access token has expired"
    bool isProven = false; // the secret was right, so this is no guessing
    QString address = {};  // of the latest client
    qint64 count = 0;
    qint64 lastingMs = 0; // from the first to the latest
    friend bool operator==(const RefusedLogins&, const RefusedLogins&) = default;

    static void fields(auto& json, auto& refused)
    {
        json("user", refused.user);
        json("reason", refused.reason);
        json("proven", refused.isProven);
        json("address", refused.address);
        json("count", refused.count);
        json("lasting_ms", refused.lastingMs);
    }
};

// An access token that clients use, and that is near its end.
struct ExpiringToken {
    QString id;
    QString user;
    QDateTime created = {};
    QDateTime expires = {};
    friend bool operator==(const ExpiringToken&, const ExpiringToken&) = default;

    static void fields(auto& json, auto& token)
    {
        json("id", token.id);
        json("user", token.user);
        json("created", token.created);
        json("expires", token.expires);
    }
};

// The last run of a backup, or of its copy.
struct DutyResult {
    QDateTime ended = {}; // invalid: it has never run
    bool hasFailed = false;
    QString reason = {};
    friend bool operator==(const DutyResult&, const DutyResult&) = default;

    static void fields(auto& json, auto& duty)
    {
        json("ended", duty.ended);
        json("failed", duty.hasFailed);
        json("reason", duty.reason);
    }
};

// What a manager has left on the node's server.
struct ServerReport {
    QMap<QString, QString> servers = {}; // of all nodes, by their names
    bool isJobRunning = false;
    bool isJobUnfinished = false;
    QString maintainedServer = {};    // whose turn it is in a maintenance that runs
    qint64 revision = 0;              // of the server's copy of the record
    qint64 backupIntervalSeconds = 0; // 0: there is no schedule
    QStringList backupServers = {};   // of the schedule
    QDateTime timerSet = {};          // invalid: this server has no timer
    bool hasLostTimer = false;
    bool lacksHandOver = false;    // no command copies the backups elsewhere
    QDateTime lastGoodBackup = {}; // invalid if there is none, or if its files are gone
    QDateTime missingBackup = {};  // when that backup was made, in the second case
    DutyResult backup = {};
    DutyResult copy = {};
    friend bool operator==(const ServerReport&, const ServerReport&) = default;

    static void fields(auto& json, auto& server)
    {
        json("servers", server.servers);
        json("job_running", server.isJobRunning);
        json("job_unfinished", server.isJobUnfinished);
        json("maintained_server", server.maintainedServer);
        json("revision", server.revision);
        json("backup_interval_s", server.backupIntervalSeconds);
        json("backup_servers", server.backupServers);
        json("timer_set", server.timerSet);
        json("timer_lost", server.hasLostTimer);
        json("lacks_hand_over", server.lacksHandOver);
        json("last_good_backup", server.lastGoodBackup);
        json("missing_backup", server.missingBackup);
        json("backup", server.backup);
        json("copy", server.copy);
    }
};

struct NodeReport {
    QString name;
    QString cluster = {};
    QDateTime time = {};     // by the node's clock
    qint64 clockAheadMs = 0; // of the clock of whoever has asked; not sent
    QString notServing = {}; // why; empty if the node serves, or stands by on purpose
    bool isChanging = false; // it starts, joins or leaves

    QStringList members = {};            // that hold data or are about to; sorted
    QMap<QString, qint64> silentMs = {}; // the members that it does not reach, and for how long
    QStringList slowMembers = {};        // whose last round trip has taken more than a second
    QStringList fullMembers = {};        // that take no writes, perhaps the node itself
    int replicas = 0;
    int writeQuorum = 0;
    bool growsReplicas = false;    // N rises now, or will when the ring has more nodes
    bool isReplicasUnsure = false; // nobody is known to have chosen N, and it does not grow
    FailingSlots failing = {};
    bool isFragile = false; // the loss of one more member would make requests fail
    qint64 requests = 0;    // during the last few rounds
    qint64 failures = 0;    // of these, without the mistakes of clients

    qint64 diskBytes = 0; // of the file system; 0: not known
    qint64 freeBytes = 0;
    qint64 storedBytes = 0;
    bool isFullByFault = false; // the disk has room, but an injected fault refuses values
    QString damage = {};        // see StoreHealth::damage
    qint64 damagedRecords = 0;
    int lostSlots = 0;
    bool isRefilling = false;
    QString backlog = {};              // a sentence about the work that is far behind; empty if none is
    QDateTime certificateExpires = {}; // invalid without TLS

    QList<PortProbe> probes = {};
    bool wasProbed = false; // a probe has reached this node during the last two rounds
    QList<RefusedLogins> refusedLogins = {};
    QList<ExpiringToken> expiringTokens = {};

    QString build = {};       // of its program
    bool isUpgrading = false; // a member speaks a newer peer protocol than the cluster uses
    bool lacksAlerts = false;
    QStringList dismissed = {}; // codes of findings
    qint64 dismissedRevision = 0;

    std::optional<ServerReport> server = {}; // nothing unless a manager has installed the node
    friend bool operator==(const NodeReport&, const NodeReport&) = default;

    static void fields(auto& json, auto& report)
    {
        json("node", report.name);
        json("cluster", report.cluster);
        json("time", report.time);
        json("not_serving", report.notServing);
        json("changing", report.isChanging);
        json("members", report.members);
        json("silent_ms", report.silentMs);
        json("slow_members", report.slowMembers);
        json("full_members", report.fullMembers);
        json("replicas", report.replicas);
        json("write_quorum", report.writeQuorum);
        json("replicas_grow", report.growsReplicas);
        json("replicas_unsure", report.isReplicasUnsure);
        json("failing_slots", report.failing);
        json("fragile", report.isFragile);
        json("requests", report.requests);
        json("failures", report.failures);
        json("disk_bytes", report.diskBytes);
        json("free_bytes", report.freeBytes);
        json("stored_bytes", report.storedBytes);
        json("full_by_fault", report.isFullByFault);
        json("damage", report.damage);
        json("damaged_records", report.damagedRecords);
        json("lost_slots", report.lostSlots);
        json("refilling", report.isRefilling);
        json("backlog", report.backlog);
        json("certificate_expires", report.certificateExpires);
        json("probes", report.probes);
        json("probed", report.wasProbed);
        json("refused_logins", report.refusedLogins);
        json("expiring_tokens", report.expiringTokens);
        json("build", report.build);
        json("upgrading", report.isUpgrading);
        json("lacks_alerts", report.lacksAlerts);
        json("dismissed", report.dismissed);
        json("dismissed_revision", report.dismissedRevision);
        json("server", report.server);
    }
};

QJsonObject toJson(const NodeReport& report);
// asked: the reader's time when it sent the request. Returns nothing for an invalid object.
std::optional<NodeReport> nodeReportFrom(const QJsonObject& object, const QDateTime& asked);

} // namespace ringmaster
