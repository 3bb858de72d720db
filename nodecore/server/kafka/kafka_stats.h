// SPDX-License-Identifier: GPL-3.0-or-later
// The state of a node's commit log in Kafka, for /api/v1/stats and /metrics. Counts are since the node's
// start.
#pragma once

#include "nodecore/base/types.h"

#include <optional>

namespace ringmaster {

struct TopicProducerStats {
    QString problem = {};      // why records are not delivered; empty if they are, or if none wait
    quint64 behindChanges = 0; // in the change log, and not known to be in the topic
    quint64 behindBytes = 0;
    Duration waiting{0}; // since the oldest undelivered record was read from the change log
    quint64 produced = 0;
    quint64 tooLarge = 0;
    quint64 damaged = 0;
    quint64 scans = 0;     // of the whole store, begun
    int scanSlotsLeft = 0; // 0: no scan is under way
};

struct TopicLoadStats {
    enum class State {
        Waiting,    // for the node's place on the ring
        Reading,    // the topic
        Confirming, // repair takes the sets that peers confirm
        Done
    };
    State state = State::Waiting;
    QString problem = {}; // why the topic was not read to its end
    quint64 recordsRead = 0;
    quint64 fromTopic = 0; // objects
    quint64 fromPeers = 0; // all other objects that the node got before it was done
};

struct KafkaStats {
    QString topic;
    TopicProducerStats producer;
    std::optional<TopicLoadStats> load; // nothing: this process has not loaded from the topic
};

} // namespace ringmaster
