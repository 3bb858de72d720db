// SPDX-License-Identifier: GPL-3.0-or-later
// Loads a new node from the topic: reads the sets of the node's slots into a SetSpool, and offers them to
// anti-entropy as a SetCache until the node has all its data.
//
// Lives on the node's thread; a ClientThread reads the topic.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/engine/repair/set_cache.h"
#include "nodecore/server/kafka/client_thread.h"
#include "nodecore/server/kafka/kafka_options.h"
#include "nodecore/server/kafka/kafka_stats.h"
#include "nodecore/server/kafka/set_spool.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace ringmaster {

class TopicLoader final : public SetCache {
public:
    // The reading ends if the brokers send nothing for this long.
    static constexpr std::chrono::seconds maxSilence{5};

    // All references must outlive the loader. REQUIRES: the store has no objects.
    TopicLoader(KafkaOptions options, const ClusterSight& node, const Store& store, Log& log);

    TopicLoadStats stats() const;

    // SetCache
    State state() const override;
    bool hasSetsIn(Slot slot) const override { return m_spool && m_spool->hasSetsIn(slot); }
    QByteArray find(const Key& key, quint64 hash) override;
    void countMerged(size_t sets) override { m_stats.fromTopic += sets; }

private:
    struct Reading;
    void step();
    bool isOnTheRing() const;
    bool hasAllData() const;
    void startReading();
    void endReading();
    void finish();

    KafkaOptions m_options;
    const ClusterSight& m_node;
    const Store& m_store;
    Log& m_log;
    TopicLoadStats m_stats;
    QTimer m_timer;
    QDeadlineTimer m_deadline; // for a thread that is stuck in the library
    std::shared_ptr<Reading> m_reading;
    std::optional<ClientThread> m_thread;
    std::unique_ptr<SetSpool> m_spool; // while the state is Confirming
};

} // namespace ringmaster
