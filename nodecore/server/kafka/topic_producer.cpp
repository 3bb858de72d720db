// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/topic_producer.h"

#include "nodecore/engine/version/logged_key.h"

namespace ringmaster {

namespace {

// One page takes the node's thread a fraction of a millisecond.
constexpr int changesPerPage = 256;
constexpr qsizetype bytesPerPage = 512 * 1024;
constexpr std::chrono::milliseconds restAfterLogPage{1};
constexpr std::chrono::milliseconds restAfterScanPage{10};
// Collects the changes of many commits into one batch.
constexpr std::chrono::milliseconds stepInterval{20};
constexpr std::chrono::seconds cursorInterval{1};

} // namespace

TopicProducer::TopicProducer(const KafkaOptions& options, const RecordOrigin& origin, Ports ports)
    : m_ports(std::move(ports))
    , m_sender(options, origin)
    , m_read{options.topic, m_ports.feed.newest()}
{
    recallCursor();
    m_timer.setSingleShot(true);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { loadAndStep(); });
    m_timer.start(stepInterval);
    m_subscription = m_ports.feed.subscribe([this] {
        if (!m_timer.isActive())
            m_timer.start(stepInterval);
    });
}

void TopicProducer::recallCursor()
{
    const auto bytes = m_ports.store.side(SideTable::Meta, TopicCursor::entryName.toByteArray());
    const std::optional<TopicCursor> stored = bytes && *bytes ? TopicCursor::decode(**bytes) : std::nullopt;
    if (stored && stored->topic == m_read.topic) {
        m_read = m_delivered = *stored;
        m_isScanning = stored->scan.has_value();
        return;
    }
    if (m_ports.store.totals().objects > 0)
        beginScan(m_read.position, QStringLiteral("The node has not written to this topic before."));
    m_delivered = m_read;
    m_storeCursorAt = m_ports.clock.now();
    storeCursor();
}

void TopicProducer::storeCursor()
{
    if (!std::exchange(m_storeCursorAt, std::nullopt))
        return;
    WriteBatch batch;
    batch.put(SideTable::Meta, TopicCursor::entryName.toByteArray(), m_delivered.encoded());
    // If the store refuses this, an earlier cursor remains, which only repeats records.
    m_ports.store.write(std::move(batch), [](const Result<void>&) {});
}

void TopicProducer::beginScan(FeedPosition resumeAt, const QString& why)
{
    // While the brokers are away, every further write pushes another change out of the log.
    const bool isAboutToScan = m_read.scan && m_read.scan->slot == Slot{0} && !m_read.scan->after;
    m_read.position = resumeAt;
    m_read.scan = ObjectCursor{Slot{0}, std::nullopt};
    m_isScanning = true;
    if (isAboutToScan)
        return;
    ++m_scans;
    m_ports.log.write(
        {Severity::Warning,
         "kafka-scan",
         QStringLiteral("sending the current state of every key to the topic {topic}, which will "
                        "lack superseded versions and reaped deletes. {why}"),
         {{"topic", m_read.topic}, {"why", why}}});
}

void TopicProducer::loadAndStep()
{
    if (std::exchange(m_isLoading, true))
        return;
    const auto rehearse = [this](StoreReader& reader) {
        if (m_read.scan)
            (void)reader.scan(*m_read.scan, lastSlot, changesPerPage, bytesPerPage);
    };
    m_preloader.load(rehearse, [this] {
        m_isLoading = false;
        step();
    });
}

void TopicProducer::step()
{
    collectDeliveries();
    reportOutage();
    if (m_storeCursorAt && *m_storeCursorAt <= m_ports.clock.now())
        storeCursor();
    const Backlog backlog = readMore();
    if (backlog != Backlog::None)
        m_timer.start(backlog == Backlog::InLog ? restAfterLogPage : restAfterScanPage);
    else if (!m_inFlight.empty() || m_storeCursorAt)
        m_timer.start(stepInterval);
}

void TopicProducer::collectDeliveries()
{
    const TopicSender::Progress before = std::exchange(m_progress, m_sender.progress());
    const MonoTime now = m_ports.clock.now();
    for (quint64 i = before.batches; i < m_progress.batches; ++i) {
        const Batch batch = std::move(m_inFlight.front());
        m_inFlight.pop_front();
        m_changesInFlight -= batch.changes;
        m_bytesInFlight -= batch.bytes;
        m_delivered = batch.after;
        m_waitingSince = now;
        m_storeCursorAt = m_storeCursorAt.value_or(now + cursorInterval);
        if (batch.endsScan && !m_read.scan && std::exchange(m_isScanning, false))
            m_ports.log.write({Severity::Info,
                               "kafka-scanned",
                               QStringLiteral("the topic {topic} has the current state of every key"),
                               {{"topic", m_read.topic}}});
    }
    if (m_progress.tooLarge > before.tooLarge)
        m_ports.log.write(
            {Severity::Warning,
             "kafka-too-large",
             QStringLiteral("the key \"{key}\" is too large for the topic {topic} and was sent without its "
                            "value. Raise message.max.bytes on the brokers and in --kafka-properties"),
             {{"key", loggedKey(m_progress.lastTooLarge)}, {"topic", m_read.topic}}});
}

void TopicProducer::reportOutage()
{
    const bool isAway = !m_inFlight.empty() && m_ports.clock.now() - m_waitingSince > awayAfter;
    if (isAway == std::exchange(m_isAway, isAway))
        return;
    const QString subject = QStringLiteral("the topic");
    if (isAway)
        m_ports.log.write(
            {Severity::Warning,
             "kafka-down",
             QStringLiteral("cannot deliver to the topic {topic}; changes wait in the change log: "
                            "{why}"),
             {{"topic", m_read.topic}, {"why", stats().problem}},
             subject});
    else
        m_ports.log.write({Severity::Info,
                           "kafka-up",
                           QStringLiteral("delivering to the topic {topic} again"),
                           {{"topic", m_read.topic}},
                           subject});
}

TopicProducer::Backlog TopicProducer::readMore()
{
    // Without room the read is empty, but it still reports a gap as soon as there is one.
    const bool hasRoom = m_changesInFlight < maxChangesInFlight && m_bytesInFlight < maxBytesInFlight;
    if (hasRoom && !m_feedLoader.isReady(m_ports.feed, m_read.position, changesPerPage, bytesPerPage,
                                         [this] { m_timer.start(0); }))
        return Backlog::None;
    auto page = m_ports.feed.read(m_read.position, hasRoom ? changesPerPage : 0, bytesPerPage);
    if (!page) {
        const FeedGap& gap = page.error();
        const FeedPosition oldest = m_ports.feed.oldest();
        const bool keepsRest = gap.cause == FeedGap::Cause::Trimmed && oldest.number <= gap.resumeAt.number;
        beginScan(keepsRest ? oldest : gap.resumeAt, sentenceOf(gap.cause));
        return hasRoom ? Backlog::InLog : Backlog::None;
    }
    if (!hasRoom)
        return Backlog::None;
    if (std::exchange(m_read.position, page->next) != page->next) {
        std::vector<KeyedSet> changes;
        for (KeyChange& change : page->changes)
            changes.push_back({std::move(change.key), std::move(change.set)});
        send(std::move(changes), false);
    }
    if (page->hasMore)
        return Backlog::InLog;
    if (m_read.scan)
        scanPage();
    return m_read.scan ? Backlog::InStore : Backlog::None;
}

void TopicProducer::scanPage()
{
    const ObjectCursor from = *m_read.scan;
    Result<ObjectPage> page = m_ports.store.scan(from, lastSlot, changesPerPage, bytesPerPage);
    if (!page) { // go on slot by slot, and leave out only the one that cannot be read
        page = m_ports.store.scan(from, from.slot, changesPerPage, bytesPerPage);
        if (!page) {
            ++m_unreadableSlots;
            page = ObjectPage();
        }
        if (!page->next && from.slot != lastSlot)
            page->next = ObjectCursor{Slot{static_cast<quint16>(from.slot.value + 1)}, std::nullopt};
    }
    std::vector<KeyedSet> changes;
    for (ObjectRecord& record : page->records) {
        if (m_ports.isCurrent(record))
            changes.push_back({std::move(record.key), std::move(record.bytes)});
    }
    m_read.scan = page->next;
    send(std::move(changes), !m_read.scan);
}

void TopicProducer::send(std::vector<KeyedSet> changes, bool endsScan)
{
    Batch batch{.after = m_read,
                .changes = std::max<size_t>(changes.size(), 1),
                .read = m_ports.clock.now(),
                .endsScan = endsScan};
    for (const KeyedSet& change : changes)
        batch.bytes += change.key.bytes().size() + change.set.size();
    if (m_inFlight.empty())
        m_waitingSince = batch.read;
    m_changesInFlight += batch.changes;
    m_bytesInFlight += batch.bytes;
    m_inFlight.push_back(std::move(batch));
    m_sender.send(std::move(changes));
}

TopicProducerStats TopicProducer::stats() const
{
    const FeedBacklog backlog = m_ports.feed.backlog(m_delivered.position);
    const QString problem =
        m_progress.lastError.isEmpty() ? QStringLiteral("the brokers do not answer") : m_progress.lastError;
    const int slotsLeft = m_read.scan ? slotCount - m_read.scan->slot.value : 1;
    return {.problem = m_isAway ? problem : QString(),
            .behindChanges = backlog.changes,
            .behindBytes = backlog.bytes,
            .waiting = m_inFlight.empty() ? Duration{0} : m_ports.clock.now() - m_inFlight.front().read,
            .produced = m_progress.records,
            .tooLarge = m_progress.tooLarge,
            .damaged = m_progress.damaged + m_unreadableSlots,
            .scans = m_scans,
            .scanSlotsLeft = m_isScanning ? slotsLeft : 0};
}

} // namespace ringmaster
