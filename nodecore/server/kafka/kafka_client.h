// SPDX-License-Identifier: GPL-3.0-or-later
// All that this folder needs of librdkafka. The calls block, so a node makes them on a ClientThread.
// Callbacks run on the calling thread, within the call.
//
// rdkafka_client.cpp implements this. In a build without the library missing_client.cpp does, and every
// function returns an error that says so.
#pragma once

#include "nodecore/server/kafka/kafka_options.h"
#include "nodecore/server/kafka/topic_record.h"

#include <functional>
#include <memory>
#include <span>
#include <stop_token>

namespace ringmaster {

// Returns Malformed if the library is missing or does not accept the properties. Contacts no broker.
[[nodiscard]] Result<void> checkKafkaClient(const KafkaOptions& options);

class TopicWriter {
public:
    // Receives errors that the writer tries to overcome by itself, such as a refused connection.
    using OnProblem = std::function<void(const QString&)>;
    [[nodiscard]] static Result<std::unique_ptr<TopicWriter>> open(const KafkaOptions& options,
                                                                   OnProblem onProblem);
    virtual ~TopicWriter() = default;

    struct Written {
        size_t records = 0; // from the first on, without a gap; later ones may be in the topic too
        // Why the next record failed. TooLarge: the record, or the batch that it was in, exceeds a limit.
        // After any other error, open a new writer.
        std::optional<Error> error = {};
    };
    // Waits until all in-sync replicas have the records, however long the brokers are away. May write fewer
    // records without an error. Returns within 100 ms of a stop request.
    [[nodiscard]] virtual Written write(std::span<const TopicRecord> records,
                                        const std::stop_token& stop) = 0;
    // Handles the library's events. Call this about once a second while there is nothing to write.
    virtual void poll() = 0;
};

struct TopicReading {
    std::chrono::milliseconds within;  // for the whole topic
    std::chrono::milliseconds silence; // without a record or another sign of progress
    // Receives the records of each partition in order, and returns false to end the reading.
    std::function<bool(const TopicRecord&)> take;
};

// Reads all partitions from their beginning to their end, without a consumer group. Errors: DeadlinePassed
// after `within`, Unavailable after `silence`. Returns within a second of a stop request.
[[nodiscard]] Result<void> readTopic(const KafkaOptions& options, const TopicReading& reading,
                                     const std::stop_token& stop);

} // namespace ringmaster
