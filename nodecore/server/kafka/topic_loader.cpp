// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/topic_loader.h"

#include "nodecore/server/kafka/kafka_client.h"

#include <atomic>
#include <mutex>

namespace ringmaster {

using LoadState = TopicLoadStats::State;

// Shared with the thread that reads the topic.
struct TopicLoader::Reading {
    // Set before the thread starts.
    QByteArray cluster;
    Partitioner partitioner = Partitioner::Md5;
    std::bitset<slotCount> ownSlots;

    std::atomic<quint64> records = 0;
    std::atomic<bool> hasEnded = false;

    std::mutex mutex;                // guards the rest
    std::unique_ptr<SetSpool> spool; // null once the node has taken it
    QString problem;

    void run(const KafkaOptions& options, const std::stop_token& stop)
    {
        const TopicReading reading{options.loadWithin, maxSilence, std::bind_front(&Reading::take, this)};
        if (const Result<void> read = readTopic(options, reading, stop); !read) {
            const std::scoped_lock lock(mutex);
            problem = read.error().message;
        }
        hasEnded = true;
    }

    bool take(const TopicRecord& record)
    {
        ++records;
        const Result<Key> key = Key::fromBytes(record.key);
        if (!key || record.header(record_header::cluster) != cluster)
            return true;
        const Slot slot = slotOf(partitioner, *key);
        const std::optional<KeyedSet> found = ownSlots[slot.value] ? setIn(record) : std::nullopt;
        if (!found)
            return true;
        const std::scoped_lock lock(mutex);
        if (!spool)
            return false;
        const Result<void> added = spool->add(slot, *found);
        if (!added)
            problem = added.error().message;
        return added.has_value();
    }
};

TopicLoader::TopicLoader(KafkaOptions options, const ClusterSight& node, const Store& store, Log& log)
    : m_options(std::move(options))
    , m_node(node)
    , m_store(store)
    , m_log(log)
{
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { step(); });
    m_timer.start(std::chrono::milliseconds(50));
}

TopicLoadStats TopicLoader::stats() const
{
    TopicLoadStats stats = m_stats;
    stats.recordsRead = m_reading ? m_reading->records.load() : 0;
    const quint64 objects = m_store.totals().objects;
    if (stats.state != LoadState::Done)
        stats.fromPeers = objects - std::min(objects, stats.fromTopic);
    return stats;
}

SetCache::State TopicLoader::state() const
{
    // Repair must wait from the moment in which the node gets its slots, which may be before the next step().
    if (m_stats.state == LoadState::Reading || (m_stats.state == LoadState::Waiting && isOnTheRing()))
        return State::Filling;
    return m_spool ? State::Filled : State::Unused;
}

QByteArray TopicLoader::find(const Key& key, quint64 hash)
{
    return m_spool ? m_spool->find(key, hash) : QByteArray();
}

bool TopicLoader::isOnTheRing() const
{
    const std::vector<NodeId>& nodes = m_node.rings().nodes();
    return std::binary_search(nodes.begin(), nodes.end(), m_node.id());
}

// True once the join, or the refill after a lost disk, has ended. A node that is alone has nobody to confirm
// a set.
bool TopicLoader::hasAllData() const
{
    if (m_node.rings().nodes().size() == 1)
        return true;
    if (m_node.state() != MemberState::Ready)
        return false;
    const std::vector<MemberView> members = m_node.members().members;
    return std::none_of(members.begin(), members.end(), [this](const MemberView& view) {
        return view.member.id == m_node.id() && view.member.isUnfilled;
    });
}

void TopicLoader::step()
{
    switch (m_stats.state) {
    case LoadState::Waiting:
        if (isOnTheRing())
            hasAllData() ? finish() : startReading();
        break;
    case LoadState::Reading:
        if (m_reading->hasEnded || m_deadline.hasExpired())
            endReading();
        break;
    case LoadState::Confirming:
        if (hasAllData() || !isOnTheRing())
            finish();
        break;
    case LoadState::Done:
        break;
    }
}

void TopicLoader::startReading()
{
    m_stats.state = LoadState::Reading;
    m_reading = std::make_shared<Reading>();
    Result<std::unique_ptr<SetSpool>> spool = SetSpool::create(m_options.spoolFolder);
    if (!spool) {
        m_reading->problem = spool.error().message;
        return endReading();
    }
    m_reading->spool = std::move(*spool);
    m_reading->cluster = m_node.config().cluster.toUtf8();
    m_reading->partitioner = m_node.config().partitioner;
    const RingView& rings = m_node.rings();
    const NodeId self = m_node.id();
    for (size_t slot = 0; slot < slotCount; ++slot)
        m_reading->ownSlots[slot] = rings.holds(self, Slot{static_cast<quint16>(slot)});
    m_deadline.setRemainingTime(m_options.loadWithin + std::chrono::seconds(2));
    m_thread.emplace(
        [reading = m_reading, options = m_options](std::stop_token stop) { reading->run(options, stop); });
    m_log.write({Severity::Info,
                 "kafka-loading",
                 QStringLiteral("reading the topic {topic} before asking the other members for data"),
                 {{"topic", m_options.topic}}});
}

void TopicLoader::endReading()
{
    m_stats.state = LoadState::Confirming;
    if (m_thread)
        m_thread->requestStop();
    {
        const std::scoped_lock lock(m_reading->mutex);
        m_spool = std::move(m_reading->spool);
        m_stats.problem = m_reading->problem;
    }
    if (m_stats.problem.isEmpty() && !m_reading->hasEnded)
        m_stats.problem = QStringLiteral("the time for loading is over");
    if (m_spool && m_spool->keys() == 0)
        m_spool.reset();
    if (!m_stats.problem.isEmpty())
        m_log.write(
            {Severity::Warning,
             "kafka-load-incomplete",
             QStringLiteral("the topic {topic} was not read to its end: {why}. The other members send "
                            "the rest"),
             {{"topic", m_options.topic}, {"why", m_stats.problem}}});
}

void TopicLoader::finish()
{
    m_stats = stats();
    m_stats.state = LoadState::Done;
    m_spool.reset();
    m_timer.stop();
    if (m_reading)
        m_log.write(
            {Severity::Info,
             "kafka-loaded",
             QStringLiteral("{from_topic} keys came from the topic {topic}, {from_peers} from members"),
             {{"from_topic", m_stats.fromTopic},
              {"topic", m_options.topic},
              {"from_peers", m_stats.fromPeers}}});
}

} // namespace ringmaster
