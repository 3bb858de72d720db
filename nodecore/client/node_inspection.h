// SPDX-License-Identifier: GPL-3.0-or-later
// Data about a node's work: traces, statistics, hints, conflicts. Plain values; see
// resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/error_word.h"
#include "nodecore/protocol/words/request_words.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

#include <optional>
#include <utility>

namespace ringmaster {

struct ClientTraceStep {
    double ms = 0; // since the request began on the reporting node
    ApiWord<TraceEvent> event;
    QString node;              // empty: the reporting node
    ApiWord<ReplicaRole> role; // empty if it does not matter
    QString owner;             // the node for which a fallback or a hint is used; otherwise empty
    QStringList dots;
    QString detail;
    friend bool operator==(const ClientTraceStep&, const ClientTraceStep&) = default;
};

struct ClientTrace {
    QString id;
    QString node; // the reporting node
    ApiWord<RequestTrace::Kind> op;
    QByteArray key;
    qint64 beganMs = 0; // by that node's clock
    ApiWord<RequestTrace::Outcome> outcome;
    double ms = 0;  // until the answer
    int needed = 0; // R or W
    QString error;
    int stepCount = 0;
    QList<ClientTraceStep> steps; // empty in a listing
    friend bool operator==(const ClientTrace&, const ClientTrace&) = default;
};

// The hints that a node keeps for others.
struct ClientHints {
    struct Owed {
        QString to;
        qint64 hints = 0;
        qint64 bytes = 0;
        bool reachable = false;
    };
    QString node;
    qint64 count = 0;
    QList<Owed> owed; // sorted by name
};

// The link between two nodes; see peers.links in resources/manual/clients/http-api.md.
struct ClientLink {
    QString to;
    bool reachable = false;
    qint64 measurements = 0; // since the node started
    double roundTripMs = 0;  // the latest one
    qint64 measuredMsAgo = 0;
    QString lastError; // may be empty
    qint64 errorMsAgo = 0;
    // The last comparison of both nodes' data by the reporting node.
    qint64 slotsLeft = 0;                     // that differed and are not repaired yet
    std::optional<qint64> comparedMsAgo = {}; // nothing before the first comparison
    friend bool operator==(const ClientLink&, const ClientLink&) = default;
};

struct ClientRepair {
    qint64 rounds = 0;
    qint64 objectsGiven = 0;
    qint64 objectsTaken = 0;
    qint64 divergentSlots = 0; // found in the last round
    qint64 readRepairs = 0;
    qint64 hintsDelivered = 0;
    bool busy = false;
    qint64 skippedKeys = 0; // replicas cannot be made equal
};

// Results of checksum verification since the node started.
struct ClientIntegrity {
    qint64 damagedRecords = 0;
    qint64 repairedRecords = 0;
    qint64 damagedNow = 0;
    qint64 damagedHints = 0;
    qint64 contradictions = 0;
    qint64 scrubbedObjects = 0; // in the current or last pass
    qint64 scrubPasses = 0;
    int scrubSlot = 0;
    bool isScrubbing = false;
};

struct ClientReaper {
    bool enabled = false;
    qint64 held = 0;
    qint64 waiting = 0;
    qint64 reaped = 0;
    QString waitsFor;
};

// Numbers of buckets of a LatencyHistogram, and how many requests each has counted since the node started.
using ClientLatencies = QList<std::pair<int, qint64>>;

// Since the node started.
struct ClientRequests {
    qint64 gets = 0;
    qint64 puts = 0;
    qint64 deletes = 0;
    QList<std::pair<ApiWord<ErrorWord>, qint64>> failures; // by their reason
    ClientLatencies getLatencies;
    ClientLatencies putLatencies; // of writes and deletes
};

struct ClientStats {
    qint64 uptimeMs = 0;
    ClientRequests requests;
    qint64 memoryBytes = 0; // 0: not known, also below
    qint64 diskBytes = 0;
    qint64 diskFreeBytes = 0;
    double requestsPerSecond = 0;
    LatencySnapshot getLatency;
    LatencySnapshot putLatency;
    ClientRepair repair;
    ClientHints hints;
    QList<ClientLink> links; // with all other members
    ClientReaper reaper;
    ClientIntegrity integrity;
    qint64 mostSiblings = 0;
    qint64 keysWithManySiblings = 0;
};

struct ClientConflict {
    QByteArray key;
    int siblings = 0;
};
struct ClientConflictsPage {
    QList<ClientConflict> conflicts;
    QString nextCursor; // empty on the last page
};

} // namespace ringmaster
