// SPDX-License-Identifier: GPL-3.0-or-later
// What clients read of a node's statistics, and its hints. fields.h explains the lists.
//
// The node writes the hints and the links from their lists. It writes the other numbers from its table of
// metrics (server/api/metrics.cpp), which also serves Prometheus and Graphite, and has many more of them.
#pragma once

#include "nodecore/protocol/words/api_word.h"
#include "nodecore/protocol/words/error_word.h"
#include "nodecore/protocol/words/field.h"

#include <QList>
#include <QString>

#include <optional>
#include <utility>

// The names that only the lists and the table of metrics share.
namespace ringmaster::field {

inline constexpr QLatin1StringView divergentSlots("divergent_slots");
inline constexpr QLatin1StringView objectsGiven("objects_given");
inline constexpr QLatin1StringView objectsTaken("objects_taken");
inline constexpr QLatin1StringView rounds("rounds");
inline constexpr QLatin1StringView skippedKeys("skipped_keys");
inline constexpr QLatin1StringView damagedRecords("damaged_records");
inline constexpr QLatin1StringView repairedRecords("repaired_records");
inline constexpr QLatin1StringView damagedNow("damaged_now");
inline constexpr QLatin1StringView damagedHints("damaged_hints");
inline constexpr QLatin1StringView contradictions("contradictions");
inline constexpr QLatin1StringView reaped("reaped");
inline constexpr QLatin1StringView keysAbove("keys_above");

} // namespace ringmaster::field

namespace ringmaster {

class JsonReader;

struct LatencySnapshot {
    double p50Ms = 0;
    double p99Ms = 0;
    friend bool operator==(const LatencySnapshot&, const LatencySnapshot&) = default;
};

// The hints that a node keeps for others.
struct ClientHints {
    struct Owed {
        QString to;
        qint64 hints = 0;
        qint64 bytes = 0;
        bool reachable = false;

        static void fields(auto& json, auto& owed)
        {
            json("to", owed.to, {.isRequired = true});
            json("hints", owed.hints);
            json("bytes", owed.bytes);
            json("reachable", owed.reachable);
        }
    };
    QString node;
    qint64 count = 0;
    QList<Owed> owed; // sorted by name

    static void fields(auto& json, auto& hints)
    {
        json("node", hints.node, {.isWritten = !hints.node.isEmpty()}); // the statistics name it at their top
        json(field::count, hints.count);
        json(field::owed, hints.owed);
    }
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

    static void fields(auto& json, auto& link)
    {
        const bool isMeasured = link.measurements > 0;
        const bool hasFailed = !link.lastError.isEmpty();
        json("to", link.to, {.isRequired = true});
        json("reachable", link.reachable);
        json("measurements", link.measurements);
        json("round_trip_ms", link.roundTripMs, {.isWritten = isMeasured});
        json("measured_ms_ago", link.measuredMsAgo, {.isWritten = isMeasured});
        json("last_error", link.lastError, {.most = 8192, .isWritten = hasFailed});
        json("error_ms_ago", link.errorMsAgo, {.isWritten = hasFailed});
        json("slots_left", link.slotsLeft, {.isWritten = link.comparedMsAgo.has_value()});
        json("compared_ms_ago", link.comparedMsAgo);
    }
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

    static void fields(auto& json, auto& repair)
    {
        json(field::rounds, repair.rounds);
        json(field::objectsGiven, repair.objectsGiven);
        json(field::objectsTaken, repair.objectsTaken);
        json(field::divergentSlots, repair.divergentSlots);
        json(field::readRepairs, repair.readRepairs);
        json(field::hintsDelivered, repair.hintsDelivered);
        json(field::busy, repair.busy);
        json(field::skippedKeys, repair.skippedKeys);
    }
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

    static void fields(auto& json, auto& found)
    {
        json(field::damagedRecords, found.damagedRecords);
        json(field::repairedRecords, found.repairedRecords);
        json(field::damagedNow, found.damagedNow);
        json(field::damagedHints, found.damagedHints);
        json(field::contradictions, found.contradictions);
        json.object(field::scrub, [&](auto& scrub) {
            scrub(field::objects, found.scrubbedObjects);
            scrub(field::passes, found.scrubPasses);
            scrub(field::slot, found.scrubSlot);
            scrub(field::running, found.isScrubbing);
        });
    }
};

struct ClientReaper {
    bool enabled = false;
    qint64 held = 0;
    qint64 waiting = 0;
    qint64 reaped = 0;
    QString waitsFor;

    static void fields(auto& json, auto& reaper)
    {
        json(field::enabled, reaper.enabled);
        json(field::held, reaper.held);
        json(field::waiting, reaper.waiting);
        json(field::reaped, reaper.reaped);
        json(field::waitsFor, reaper.waitsFor, {.most = 4096});
    }
};

// Numbers of buckets of a LatencyHistogram, and how many requests each has counted since the node started.
using ClientLatencies = QList<std::pair<int, qint64>>;

// Reads the array "counts", which holds the numbers of buckets and their counts in turn.
ClientLatencies latencyCountsFrom(JsonReader& latency);
// Reads the object "failures".
QList<std::pair<ApiWord<ErrorWord>, qint64>> failureCountsFrom(JsonReader& requests);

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

    static void fields(auto& json, auto& stats)
    {
        json(field::uptimeMs, stats.uptimeMs);
        json(field::memoryBytes, stats.memoryBytes);
        json.object(field::requests, [&](auto& counts) {
            counts(field::perSecond, stats.requestsPerSecond);
            counts(field::get, stats.requests.gets);
            counts(field::put, stats.requests.puts);
            counts(field::deletes, stats.requests.deletes);
            stats.requests.failures = failureCountsFrom(counts.reader());
        });
        json.object(field::storage, [&](auto& storage) {
            storage(field::diskBytes, stats.diskBytes);
            storage(field::diskFreeBytes, stats.diskFreeBytes);
        });
        const auto latencyFields = [](LatencySnapshot& recent, ClientLatencies& all) {
            return [&recent, &all](auto& latency) {
                latency(field::p50, recent.p50Ms);
                latency(field::p99, recent.p99Ms);
                all = latencyCountsFrom(latency.reader());
            };
        };
        json.object(field::latencyMs, [&](auto& latencies) {
            latencies.object(field::get, latencyFields(stats.getLatency, stats.requests.getLatencies));
            latencies.object(field::put, latencyFields(stats.putLatency, stats.requests.putLatencies));
        });
        json(field::repair, stats.repair);
        json.object(field::peers, [&](auto& peers) { peers(field::links, stats.links); });
        json(field::hints, stats.hints);
        json(field::node, stats.hints.node, {.isRequired = true});
        json(field::reaper, stats.reaper);
        json(field::integrity, stats.integrity);
        json.object(field::siblings, [&](auto& siblings) {
            siblings(field::most, stats.mostSiblings);
            siblings(field::keysAbove, stats.keysWithManySiblings);
        });
    }
};

} // namespace ringmaster
