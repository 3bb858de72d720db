// SPDX-License-Identifier: GPL-3.0-or-later
// A node's commit log in Kafka: connects a TopicProducer, and for a new node a TopicLoader, with the node.
// Lives on the node's thread. See resources/manual/operating/integrations.md.
#pragma once

#include "nodecore/server/kafka/kafka_options.h"
#include "nodecore/server/kafka/kafka_stats.h"

#include <memory>

namespace ringmaster {

class ChangeFeed;
class Clock;
class Log;
class Node;
class Store;
class TopicLoader;
class TopicProducer;

class KafkaLog {
public:
    // All references must outlive this object.
    struct Ports {
        Node& node;
        ChangeFeed& feed;
        Store& store;
        const Clock& clock;
        Log& log;
    };
    // Create it after the change log has started, and before the node starts.
    KafkaLog(const KafkaOptions& options, const Ports& ports);
    // Does not wait for undelivered records: they are in the change log. See ClientThread for the longest
    // wait.
    ~KafkaLog();

    // Call this before the node stops, so that it repeats few records after its next start.
    void storeCursor();
    KafkaStats stats() const;

private:
    Node& m_node;
    QString m_topic;
    std::unique_ptr<TopicProducer> m_producer;
    std::unique_ptr<TopicLoader> m_loader; // null: the node does not load from the topic
};

} // namespace ringmaster
