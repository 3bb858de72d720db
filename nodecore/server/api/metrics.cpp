// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/metrics.h"

#include "nodecore/protocol/answers/stats.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/protocol/words/backlog_words.h"
#include "nodecore/protocol/words/error_word.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

namespace {

using Kind = Metric::Kind;

constexpr double milli = 0.001;
constexpr double micro = 0.000001;

template <class T>
qint64 whole(T number)
{
    return static_cast<qint64>(number);
}

qint64 processorMicrosecondsPerRequest(const Figures& f)
{
    const qint64 requests = whole(f.node.gets + f.node.puts + f.node.deletes);
    return requests == 0 ? 0
                         : whole(f.outside.process.processorTime / std::chrono::microseconds(1)) / requests;
}

qint64 falsePositivesPerMillion(const Figures& f)
{
    const quint64 absent = f.outside.store.vainReads + f.outside.store.savedReads;
    return absent == 0 ? 0 : whole(1'000'000 * f.outside.store.vainReads / absent);
}

const Metric table[] = {
    {"", field::uptimeMs, Kind::Gauge, "uptime_seconds", "", "Since the node's start.",
     [](const Figures& f) { return whole(f.node.uptime / std::chrono::milliseconds(1)); }, milli},
    {"", field::keys, Kind::Gauge, "keys", "", "Keys with a value that this node holds.",
     [](const Figures& f) { return whole(f.node.totals.live); }},
    {"", "tombstones", Kind::Gauge, "tombstones", "", "Deleted keys that this node still holds.",
     [](const Figures& f) { return whole(f.node.totals.objects - f.node.totals.live); }},
    {"", field::objects, Kind::Gauge, "objects", "", "Keys and tombstones together.",
     [](const Figures& f) { return whole(f.node.totals.objects); }},
    {"", "processor_ms", Kind::Counter, "processor_seconds_total", "", "Processor time of this process.",
     [](const Figures& f) { return whole(f.outside.process.processorTime / std::chrono::milliseconds(1)); },
     milli},
    {"", field::memoryBytes, Kind::Gauge, "memory_bytes", "", "Resident memory of the node's process.",
     [](const Figures& f) { return f.outside.process.memoryBytes; }},

    {"requests", field::get, Kind::Counter, "requests_total", "operation=\"get\"",
     "Client requests that this node has answered.", [](const Figures& f) { return whole(f.node.gets); }},
    {"requests", field::put, Kind::Counter, "requests_total", "operation=\"put\"", "",
     [](const Figures& f) { return whole(f.node.puts); }},
    {"requests", field::deletes, Kind::Counter, "requests_total", "operation=\"delete\"", "",
     [](const Figures& f) { return whole(f.node.deletes); }},
    {"requests", "failed", Kind::Counter, "requests_failed_total", "", "Client requests that failed.",
     [](const Figures& f) { return whole(f.node.failed); }},
    {"requests", "processor_us_each", Kind::Gauge, "request_processor_seconds", "",
     "Processor time of this process since its start, divided by its client requests.",
     processorMicrosecondsPerRequest, micro},

    {"storage", field::diskBytes, Kind::Gauge, "disk_bytes", "", "Size of the files in the data folder.",
     [](const Figures& f) { return f.outside.process.diskBytes; }},
    {"storage", field::diskFreeBytes, Kind::Gauge, "disk_free_bytes", "", "Free space on that disk.",
     [](const Figures& f) { return f.outside.process.diskFreeBytes; }},
    {"storage", "writes", Kind::Counter, "store_writes_total", "", "Durable writes.",
     [](const Figures& f) { return whole(f.outside.store.batches); }},
    {"storage", "commits", Kind::Counter, "store_commits_total", "",
     "Commits to the disk. One commit makes all waiting writes durable.",
     [](const Figures& f) { return whole(f.outside.store.commits); }},
    {"storage", "rebuilds", Kind::Counter, "store_rebuilds_total", "",
     "Damaged stores that were replaced by a copy of what could be read.",
     [](const Figures& f) { return whole(f.outside.store.rebuilds); }},
    {"storage", "reads", Kind::Counter, "store_reads_total", "", "Records looked up on the disk.",
     [](const Figures& f) { return whole(f.outside.store.diskReads); }},
    {"storage", "vain_reads", Kind::Counter, "store_vain_reads_total", "",
     "Records looked up on the disk that did not exist.",
     [](const Figures& f) { return whole(f.outside.store.vainReads); }},
    {"storage", "parallel_reads", Kind::Counter, "store_parallel_reads_total", "",
     "Records looked up on the disk by reader threads, because the disk was slow.",
     [](const Figures& f) { return whole(f.outside.store.parallelReads); }},
    {"storage", "saved_reads", Kind::Counter, "store_saved_reads_total", "",
     "Records that did not exist, as the filter knew without the disk.",
     [](const Figures& f) { return whole(f.outside.store.savedReads); }},
    {"storage", "filter_bytes", Kind::Gauge, "store_filter_bytes", "", "Memory of that filter.",
     [](const Figures& f) { return whole(f.outside.store.filterBytes); }},
    {"storage", "filter_false_positives_ppm", Kind::Gauge, "store_filter_false_positive_ratio", "",
     "Share of the look-ups of absent records that the filter did not save.", falsePositivesPerMillion,
     micro},

    {"peers", "connected", Kind::Gauge, "peers_connected", "", "Linked members.",
     [](const Figures& f) { return whole(f.node.connectedPeers); }},
    {"peers", "queued_bytes", Kind::Gauge, "peers_queued_bytes", "", "Bytes waiting to be sent to members.",
     [](const Figures& f) { return f.outside.peers.queuedBytes; }},
    {"peers", "held_bytes", Kind::Gauge, "peers_held_bytes", "",
     "Memory used by partly sent or partly received messages.",
     [](const Figures& f) { return whole(f.outside.peers.held.bytes); }},
    {"peers", "held_bytes_most", Kind::Gauge, "peers_held_limit_bytes", "", "Limit of that memory.",
     [](const Figures& f) { return whole(f.outside.peers.held.most); }},
    {"peers", "cut_for_memory", Kind::Counter, "peers_cut_for_memory_total", "",
     "Links closed because they used too much memory.",
     [](const Figures& f) { return whole(f.outside.peers.held.cut); }},
    {"peers", "overdue_requests", Kind::Counter, "peer_requests_overdue_total", "",
     "Requests of other nodes refused because their deadline had passed.",
     [](const Figures& f) { return whole(f.node.overdueRequests); }},
    {"peers.dropped_replies", "foreign", Kind::Counter, "peer_replies_dropped_total", "reason=\"foreign\"",
     "Replies of other nodes that no request was waiting for.",
     [](const Figures& f) { return whole(f.node.droppedReplies.foreign); }},
    {"peers.dropped_replies", "late", Kind::Counter, "peer_replies_dropped_total", "reason=\"late\"", "",
     [](const Figures& f) { return whole(f.node.droppedReplies.late); }},
    {"peers.dropped_replies", "mismatched", Kind::Counter, "peer_replies_dropped_total",
     "reason=\"mismatched\"", "", [](const Figures& f) { return whole(f.node.droppedReplies.mismatched); }},

    {"clients", "connections", Kind::Gauge, "client_connections", "",
     "Client connections, without those for events.",
     [](const Figures& f) { return whole(f.outside.clientConnections); }},
    {"clients", "held_bytes", Kind::Gauge, "clients_held_bytes", "",
     "Memory used by the requests and answers of slow clients.",
     [](const Figures& f) { return whole(f.outside.clients.bytes); }},
    {"clients", "held_bytes_most", Kind::Gauge, "clients_held_limit_bytes", "", "Limit of that memory.",
     [](const Figures& f) { return whole(f.outside.clients.most); }},
    {"clients", "cut_for_memory", Kind::Counter, "clients_cut_for_memory_total", "",
     "Client connections closed because they used too much memory.",
     [](const Figures& f) { return whole(f.outside.clients.cut); }},
    {"clients", "large_request_bytes", Kind::Gauge, "large_requests_bytes", "",
     "Size of the large values in running requests.",
     [](const Figures& f) { return f.node.largeRequestBytes; }},
    {"clients", "large_requests_waiting", Kind::Gauge, "large_requests_waiting", "",
     "Requests with large values that wait for memory.",
     [](const Figures& f) { return whole(f.node.largeRequestsWaiting); }},

    {"repair", field::hints, Kind::Gauge, "hints", "", "Hints that this node keeps for unreachable members.",
     [](const Figures& f) { return whole(f.node.hints); }},
    {"repair", field::hintsDelivered, Kind::Counter, "hints_delivered_total", "",
     "Hints delivered to their owners.",
     [](const Figures& f) { return whole(f.node.repair.hintsDelivered); }},
    {"repair", field::readRepairs, Kind::Counter, "read_repairs_total", "",
     "Stale replicas repaired after a read.",
     [](const Figures& f) { return whole(f.node.repair.readRepairs); }},
    {"repair", field::rounds, Kind::Counter, "repair_rounds_total", "",
     "Completed comparisons with other members.",
     [](const Figures& f) { return whole(f.node.repair.rounds); }},
    {"repair", field::divergentSlots, Kind::Gauge, "repair_divergent_slots", "",
     "Slots that differed in the last comparison.",
     [](const Figures& f) { return whole(f.node.repair.divergentSlots); }},
    {"repair", field::objectsGiven, Kind::Counter, "repair_objects_given_total", "",
     "Objects that repair sent to other members.",
     [](const Figures& f) { return whole(f.node.repair.objectsGiven); }},
    {"repair", field::objectsTaken, Kind::Counter, "repair_objects_taken_total", "",
     "Objects that repair received from other members.",
     [](const Figures& f) { return whole(f.node.repair.objectsTaken); }},
    {"repair", field::skippedKeys, Kind::Gauge, "repair_skipped_keys", "", "Keys that repair skips.",
     [](const Figures& f) { return whole(f.node.repair.skippedCount); }},

    {"reaper", field::held, Kind::Gauge, "reaper_held", "", "Tombstones that are not reaped yet.",
     [](const Figures& f) { return whole(f.node.reaper.tombstones); }},
    {"reaper", field::waiting, Kind::Gauge, "reaper_waiting", "",
     "Tombstones that this node is to reap, but that are too young or not yet on every replica.",
     [](const Figures& f) { return whole(f.node.reaper.waiting); }},
    {"reaper", field::reaped, Kind::Counter, "reaper_reaped_total", "", "Reaped tombstones.",
     [](const Figures& f) { return whole(f.node.reaper.reaped); }},
    {"reaper", backlog_word::items, Kind::Gauge, "reaper_backlog", "",
     "Tombstones that this node is to reap, and that its latest pass found old enough.",
     [](const Figures& f) { return whole(f.node.reaper.backlog.items); }},
    {"reaper", backlog_word::overdueMs, Kind::Gauge, "reaper_overdue_seconds", "",
     "How long the oldest tombstone of the backlog had been due.",
     [](const Figures& f) { return whole(f.node.reaper.backlog.overdue / std::chrono::milliseconds(1)); },
     milli},

    {"change_log", "capacity_bytes", Kind::Gauge, "change_log_capacity_bytes", "",
     "Size limit of the change log; 0: the log is off.",
     [](const Figures& f) { return whole(f.outside.feed.capacityBytes); }},
    {"change_log", field::bytes, Kind::Gauge, "change_log_bytes", "", "Size of the change log.",
     [](const Figures& f) { return whole(f.outside.feed.bytes); }},
    {"change_log", field::changes, Kind::Gauge, "change_log_changes", "", "Changes in the change log.",
     [](const Figures& f) { return whole(f.outside.feed.changes); }},
    {"change_log", "logged", Kind::Counter, "change_log_logged_total", "", "Changes added to the change log.",
     [](const Figures& f) { return whole(f.outside.feed.logged); }},
    {"change_log", "readers", Kind::Gauge, "change_log_readers", "", "Clients that wait for changes.",
     [](const Figures& f) { return whole(f.outside.feed.readers); }},
    {"change_log", "gaps", Kind::Counter, "change_log_gaps_total", "",
     "Clients that have missed changes, and were told to list the keys and start again.",
     [](const Figures& f) { return whole(f.outside.feed.gaps); }},

    {"expiry", field::deleted, Kind::Counter, "expiry_deleted_total", "",
     "Values that this node has deleted because their TTL was over.",
     [](const Figures& f) { return whole(f.node.expiry.deleted); }},
    {"expiry", field::waiting, Kind::Gauge, "expiry_waiting", "",
     "1 while this node cannot delete expired values, else 0.",
     [](const Figures& f) { return qint64{f.node.expiry.waitsFor.isEmpty() ? 0 : 1}; }},
    {"expiry", backlog_word::items, Kind::Gauge, "expiry_backlog", "",
     "Keys that this node is to delete, and that its latest pass found expired.",
     [](const Figures& f) { return whole(f.node.expiry.backlog.items); }},
    {"expiry", backlog_word::overdueMs, Kind::Gauge, "expiry_overdue_seconds", "",
     "How long the oldest key of the backlog had been due.",
     [](const Figures& f) { return whole(f.node.expiry.backlog.overdue / std::chrono::milliseconds(1)); },
     milli},

    {"siblings", "warn_above", Kind::Gauge, "siblings_warned_of", "",
     "Number of siblings of a key above which the node logs a warning.",
     [](const Figures& f) { return whole(f.node.siblings.warnAbove); }},
    {"siblings", field::keysAbove, Kind::Counter, "siblings_warnings_total", "",
     "Times that a key exceeded that number.",
     [](const Figures& f) { return whole(f.node.siblings.keysAbove); }},
    {"siblings", field::most, Kind::Gauge, "siblings_most", "",
     "Largest number of siblings of one key since the start.",
     [](const Figures& f) { return whole(f.node.siblings.most); }},

    {"integrity", field::damagedRecords, Kind::Counter, "damaged_records_total", "",
     "Records on this node with a wrong checksum.",
     [](const Figures& f) { return whole(f.node.integrity.counters.damagedRecords); }},
    {"integrity", field::repairedRecords, Kind::Counter, "repaired_records_total", "",
     "Damaged records repaired from other replicas.",
     [](const Figures& f) { return whole(f.node.integrity.counters.repairedRecords); }},
    {"integrity", field::damagedNow, Kind::Gauge, "damaged_records", "", "Damaged records not repaired yet.",
     [](const Figures& f) { return whole(f.node.integrity.damagedNow); }},
    {"integrity", field::damagedHints, Kind::Counter, "damaged_hints_total", "",
     "Damaged hints, which were dropped.",
     [](const Figures& f) { return whole(f.node.integrity.counters.damagedHints); }},
    {"integrity", "damaged_received", Kind::Counter, "damaged_received_total", "",
     "Damaged versions that were received and refused.",
     [](const Figures& f) { return whole(f.node.integrity.counters.damagedReceived); }},
    {"integrity", field::contradictions, Kind::Counter, "contradictions_total", "",
     "Dots with two different contents, one of which is lost. Raise an alarm if not 0.",
     [](const Figures& f) { return whole(f.node.integrity.counters.contradictions); }},
    {"integrity", "checksums_added", Kind::Counter, "checksums_added_total", "",
     "Records of an earlier format that got a checksum.",
     [](const Figures& f) { return whole(f.node.integrity.counters.renewed); }},
    {"integrity.scrub", field::slot, Kind::Gauge, "scrub_slot", "",
     "The slot, out of 65 536, that the scrubber reads next.",
     [](const Figures& f) { return whole(f.node.integrity.scrub.slot); }},
    {"integrity.scrub", field::objects, Kind::Gauge, "scrub_objects", "", "Objects read in the current pass.",
     [](const Figures& f) { return whole(f.node.integrity.scrub.objects); }},
    {"integrity.scrub", field::passes, Kind::Counter, "scrub_passes_total", "",
     "Completed passes of the scrubber.",
     [](const Figures& f) { return whole(f.node.integrity.scrub.passes); }},
    {"integrity.scrub", "unreadable", Kind::Counter, "scrub_unreadable_total", "", "Read errors of the disk.",
     [](const Figures& f) { return whole(f.node.integrity.scrub.unreadable); }},
};

const LatencyMetric latencyTable[] = {
    {field::get, &StatsView::getLatency, &StatsView::allGets},
    {field::put, &StatsView::putLatency, &StatsView::allPuts},
};

} // namespace

std::map<QLatin1StringView, quint64> failuresByWord(const StatsView& stats)
{
    std::map<QLatin1StringView, quint64> failures;
    for (const auto& [code, count] : stats.failures)
        failures[wordOf(errorWordOf(code))] += count;
    return failures;
}

std::span<const Metric> metrics()
{
    return table;
}

std::span<const LatencyMetric> latencyMetrics()
{
    return latencyTable;
}

void writeFigures(JsonWriter& json, QByteArrayView section, const Figures& figures)
{
    for (const Metric& metric : table) {
        if (metric.section == section)
            json.integerField(metric.field, metric.value(figures));
    }
}

} // namespace ringmaster
