// SPDX-License-Identifier: GPL-3.0-or-later
// Delivers batches of changes to the topic, in order, on a thread of its own. It retries for as long as it
// exists. The caller bounds the number and size of undelivered batches.
//
// One thread owns the sender; no call waits for a broker. The sender's thread never calls the owner.
#pragma once

#include "nodecore/server/kafka/client_thread.h"
#include "nodecore/server/kafka/kafka_client.h"

namespace ringmaster {

class TopicSender {
public:
    // All counts are since the sender's start.
    struct Progress {
        quint64 batches = 0;          // delivered completely
        quint64 records = 0;          // in the topic
        quint64 tooLarge = 0;         // records that were sent without their values, or not at all
        quint64 damaged = 0;          // changes that were left out because their checksums are wrong
        QByteArray lastTooLarge = {}; // the key
        QString lastError = {};       // since the last delivery; empty if there was none
    };

    TopicSender(const KafkaOptions& options, const RecordOrigin& origin);

    // Changes of reserved keys are left out. The batch may be empty.
    void send(std::vector<KeyedSet> batch);
    Progress progress() const;

private:
    struct Shared;
    class Worker;
    std::shared_ptr<Shared> m_shared;
    ClientThread m_thread;
};

} // namespace ringmaster
