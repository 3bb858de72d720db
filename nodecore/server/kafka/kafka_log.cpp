// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/kafka_log.h"

#include "nodecore/engine/node/inspection/inspector.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/server/kafka/topic_loader.h"
#include "nodecore/server/kafka/topic_producer.h"

namespace ringmaster {

KafkaLog::KafkaLog(const KafkaOptions& options, const Ports& ports)
    : m_node(ports.node)
    , m_topic(options.topic)
{
    // The copy of a slot that this node no longer replicates may be stale. A key that is held back appears in
    // the change log again.
    const auto isCurrent = [&node = m_node, inspector = m_node.inspector()](const ObjectRecord& record) {
        return node.status().rings().holds(node.id(), record.slot) && !inspector.isHeldBack(record.key);
    };
    m_producer = std::make_unique<TopicProducer>(
        options, RecordOrigin{m_node.config().cluster.toUtf8(), m_node.config().name.toUtf8()},
        TopicProducer::Ports{.feed = ports.feed,
                             .store = ports.store,
                             .clock = ports.clock,
                             .log = ports.log,
                             .isCurrent = isCurrent});
    if (options.loadWithin.count() == 0 || ports.store.totals().objects > 0)
        return;
    m_loader = std::make_unique<TopicLoader>(options, m_node.status(), ports.store, ports.log);
    m_node.repairFrom(m_loader.get());
}

KafkaLog::~KafkaLog()
{
    m_node.repairFrom(nullptr);
}

void KafkaLog::storeCursor()
{
    m_producer->storeCursor();
}

KafkaStats KafkaLog::stats() const
{
    return {m_topic, m_producer->stats(), m_loader ? std::optional(m_loader->stats()) : std::nullopt};
}

} // namespace ringmaster
