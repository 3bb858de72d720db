// SPDX-License-Identifier: GPL-3.0-or-later
// Statistics of what surrounds a node, for /api/v1/stats: its connections, disk and process.
#pragma once

#include "nodecore/io/sqlite/store_counters.h"
#include "nodecore/io/stream/memory_budget.h"
#include "nodecore/protocol/words/discovery_words.h"
#include "nodecore/protocol/words/security.h"
#include "nodecore/server/http/routing/router.h"
#include "nodecore/server/kafka/kafka_stats.h"
#include "nodecore/server/telemetry/outbox_stats.h"

namespace ringmaster {

class MetricWriter;
struct EventMeter;

struct PeersOutside {
    qint64 queuedBytes = 0; // waiting to be sent
    HeldStats held;
};

// What the node's process uses of its machine. 0: not known.
struct ProcessStats {
    std::chrono::microseconds processorTime{0}; // of all threads together
    qint64 memoryBytes = 0;
    qint64 diskBytes = 0; // of the data folder
    qint64 diskFreeBytes = 0;
};

// All 0 if the node keeps no change log.
struct FeedStats {
    quint64 capacityBytes = 0;
    quint64 bytes = 0;
    quint64 changes = 0; // in the log now
    quint64 logged = 0;  // since the node's start
    int readers = 0;     // long polls, streams and event streams that follow the log now
    quint64 gaps = 0;    // readers that were told to list and start again
};

// What clients of the Redis port have done since the node's start; see resp/notices.h.
struct RedisStats {
    bool hasCrossSlot = false;
    bool hasRefusedSelect = false;
};

struct OutsideStats {
    FeedStats feed;
    ProcessStats process;
    NodeSecurity security;
    std::optional<DiscoveryStats> discovery; // nothing without a registry
    PeersOutside peers;
    int clientConnections = 0; // without listeners to events
    HeldStats clients;
    const EventMeter* events = nullptr; // valid as long as the HTTP server; null: none are counted
    std::vector<NamedOutboxStats> outboxes;
    std::optional<KafkaStats> kafka; // nothing: the node has no commit log in Kafka
    std::optional<RedisStats> redis; // nothing: the node has no Redis port
    std::vector<RouteFigures> routes;
    StoreCounters store;
    std::function<void(MetricWriter&)> writeFindings; // may be empty
};

} // namespace ringmaster
