// SPDX-License-Identifier: GPL-3.0-or-later
// Which topic a node writes to, and how it reaches the brokers. Pure.
#pragma once

#include "nodecore/base/result.h"

#include <chrono>
#include <vector>

namespace ringmaster {

// A configuration property of librdkafka. The value may be a secret.
struct KafkaProperty {
    QByteArray name;
    QByteArray value;
    friend bool operator==(const KafkaProperty&, const KafkaProperty&) = default;
};

struct KafkaOptions {
    QString brokers; // "host:port,host:port"
    QString topic;
    std::vector<KafkaProperty> properties = {};
    // How long a new node may read the topic before it asks its peers. 0: it does not read the topic.
    std::chrono::seconds loadWithin{0};
    QString spoolFolder = {}; // where a new node keeps what it has read; see SetSpool
};

// Parses "kafka:BROKERS/TOPIC". An empty BROKERS stands for defaultBrokers, or for 127.0.0.1:9092 if that is
// empty too. Returns Malformed with an example.
[[nodiscard]] Result<KafkaOptions> parseKafkaTarget(const QString& text, const QString& defaultBrokers = {});

// Parses lines of the form name=value. A line that starts with # is a comment. Returns Malformed, with the
// number of the line but never its content, for another line and for a property that the node's guarantees
// depend on.
[[nodiscard]] Result<std::vector<KafkaProperty>> parseKafkaProperties(const QString& text);

} // namespace ringmaster
