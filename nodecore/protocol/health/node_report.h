// SPDX-License-Identifier: GPL-3.0-or-later
// What one node says of itself, of its links, and of its server. Plain values.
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
};

// The last run of a backup, or of its copy.
struct DutyResult {
    QDateTime ended = {}; // invalid: it has never run
    bool hasFailed = false;
    QString reason = {};
    friend bool operator==(const DutyResult&, const DutyResult&) = default;
};

// What a manager has left on the node's server.
struct ServerReport {
    QMap<QString, QString> servers = {}; // of all nodes, by their names
    bool isJobRunning = false;
    bool isJobUnfinished = false;
    qint64 backupIntervalSeconds = 0; // 0: there is no schedule
    QStringList backupServers = {};   // of the schedule
    QDateTime timerSet = {};          // invalid: this server has no timer
    bool hasLostTimer = false;
    QDateTime lastGoodBackup = {};
    DutyResult backup = {};
    DutyResult copy = {};
    friend bool operator==(const ServerReport&, const ServerReport&) = default;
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

    std::optional<ServerReport> server = {}; // nothing unless a manager has installed the node
    friend bool operator==(const NodeReport&, const NodeReport&) = default;
};

QJsonObject toJson(const NodeReport& report);
// asked: the reader's time when it sent the request. Returns nothing for an invalid object.
std::optional<NodeReport> nodeReportFrom(const QJsonObject& object, const QDateTime& asked);

} // namespace ringmaster
