// SPDX-License-Identifier: GPL-3.0-or-later
// Follows the node's change log and writes each change to the topic. The stored cursor advances only over
// changes that the brokers have acknowledged, so after a crash some are written again and none is lost.
//
// If the change log lacks changes that the topic needs, the producer also scans the store. It reads a page of
// the store only when it has read the whole log, so the states of a key still leave in the order of their
// commits.
//
// Lives on the node's thread, which only reads bounded pages; a TopicSender does the rest.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/log.h"
#include "nodecore/engine/storage/changelog/change_feed.h"
#include "nodecore/engine/storage/changelog/feed_loader.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/server/kafka/kafka_stats.h"
#include "nodecore/server/kafka/topic_cursor.h"
#include "nodecore/server/kafka/topic_sender.h"

#include <QTimer>

#include <deque>

namespace ringmaster {

class TopicProducer {
public:
    // All references must outlive the producer.
    struct Ports {
        ChangeFeed& feed;
        Store& store;
        const Clock& clock;
        Log& log;
        // Returns false for an object that a scan must leave out.
        std::function<bool(const ObjectRecord&)> isCurrent;
    };
    // Limits for what has been read and not delivered; one page may exceed them.
    static constexpr size_t maxChangesInFlight = 8192;
    static constexpr qsizetype maxBytesInFlight = 8 * 1024 * 1024;
    // The brokers count as away if records wait and none is delivered for this long.
    static constexpr Duration awayAfter = std::chrono::seconds(3);

    TopicProducer(const KafkaOptions& options, const RecordOrigin& origin, Ports ports);

    // Stores the cursor now, instead of within a second. Call this before the node stops.
    void storeCursor();
    TopicProducerStats stats() const;

private:
    struct Batch {
        TopicCursor after;
        size_t changes = 0; // at least 1, so that empty batches are bounded too
        qsizetype bytes = 0;
        MonoTime read;
        bool endsScan = false;
    };
    enum class Backlog { None, InLog, InStore };

    void recallCursor();
    void beginScan(FeedPosition resumeAt, const QString& why);
    void loadAndStep();
    void step();
    void collectDeliveries();
    void reportOutage();
    Backlog readMore();
    void scanPage();
    void send(std::vector<KeyedSet> changes, bool endsScan);

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    FeedLoader m_feedLoader;
    bool m_isLoading = false; // the next page of the scan
    TopicSender m_sender;
    TopicSender::Progress m_progress; // as of the last step
    TopicCursor m_read;
    TopicCursor m_delivered;
    std::optional<MonoTime> m_storeCursorAt; // nothing: m_delivered is stored
    std::deque<Batch> m_inFlight;
    size_t m_changesInFlight = 0;
    qsizetype m_bytesInFlight = 0;
    MonoTime m_waitingSince; // the last delivery, or when the first batch in flight was sent
    bool m_isAway = false;
    bool m_isScanning = false; // until the scan's last page is delivered
    quint64 m_scans = 0;
    quint64 m_unreadableSlots = 0;
    QTimer m_timer;
    ChangeFeed::Subscription m_subscription;
};

} // namespace ringmaster
