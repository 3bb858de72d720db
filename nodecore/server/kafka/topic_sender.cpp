// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/topic_sender.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/server/kafka/delivery.h"

#include <condition_variable>
#include <mutex>

namespace ringmaster {

struct TopicSender::Shared {
    using Batches = std::vector<std::vector<KeyedSet>>;
    std::mutex mutex; // guards waiting and progress
    std::condition_variable_any arrived;
    Batches waiting;
    Progress progress;
};

// Runs on the sender's thread. All batches that have arrived during one delivery make up the next one.
class TopicSender::Worker {
public:
    Worker(Shared& shared, const KafkaOptions& options, const RecordOrigin& origin, std::stop_token stop)
        : m_shared(shared)
        , m_options(options)
        , m_origin(origin)
        , m_stop(std::move(stop))
    {}

    void run()
    {
        while (!m_stop.stop_requested()) {
            if (const Shared::Batches batches = awaitBatches(); !batches.empty())
                deliver(batches);
            else if (m_writer)
                m_writer->poll();
        }
    }

private:
    static constexpr std::chrono::seconds idleInterval{1};
    static constexpr std::chrono::seconds longestRetryDelay{30};

    Shared::Batches awaitBatches()
    {
        std::unique_lock lock(m_shared.mutex);
        m_shared.arrived.wait_for(lock, m_stop, idleInterval, [this] { return !m_shared.waiting.empty(); });
        return std::exchange(m_shared.waiting, {});
    }

    void deliver(const Shared::Batches& batches)
    {
        Delivery delivery;
        quint64 damaged = 0;
        for (const std::vector<KeyedSet>& batch : batches) {
            for (const KeyedSet& change : batch) {
                if (isReservedKey(change.key.bytes()))
                    continue;
                if (Result<TopicRecord> record = recordOf(change, m_origin))
                    delivery.records.push_back(std::move(*record));
                else
                    ++damaged;
            }
        }
        if (!writeUntilDone(delivery))
            return;
        const std::scoped_lock lock(m_shared.mutex);
        Progress& progress = m_shared.progress;
        progress.batches += batches.size();
        progress.records += delivery.done - delivery.leftOut;
        progress.tooLarge += static_cast<quint64>(delivery.tooLarge.size());
        progress.damaged += damaged;
        if (!delivery.tooLarge.isEmpty())
            progress.lastTooLarge = delivery.tooLarge.last();
        progress.lastError.clear();
    }

    // Returns false if the sender stops first.
    bool writeUntilDone(Delivery& delivery)
    {
        for (std::chrono::seconds delay{1}; !m_stop.stop_requested();
             delay = std::min(2 * delay, longestRetryDelay)) {
            const Result<void> written =
                openWriter().and_then([&] { return delivery.writeTo(*m_writer, m_stop); });
            if (written)
                return true;
            m_writer.reset();
            noteError(written.error().message);
            std::unique_lock lock(m_shared.mutex);
            m_shared.arrived.wait_for(lock, m_stop, delay, [] { return false; });
        }
        return false;
    }

    Result<void> openWriter()
    {
        if (m_writer)
            return {};
        return TopicWriter::open(m_options, [this](const QString& problem) { noteError(problem); })
            .transform([this](std::unique_ptr<TopicWriter> opened) { m_writer = std::move(opened); });
    }

    void noteError(const QString& error)
    {
        const std::scoped_lock lock(m_shared.mutex);
        m_shared.progress.lastError = error;
    }

    Shared& m_shared;
    const KafkaOptions& m_options;
    const RecordOrigin& m_origin;
    std::stop_token m_stop;
    std::unique_ptr<TopicWriter> m_writer;
};

TopicSender::TopicSender(const KafkaOptions& options, const RecordOrigin& origin)
    : m_shared(std::make_shared<Shared>())
    , m_thread([shared = m_shared, options, origin](std::stop_token stop) {
        Worker(*shared, options, origin, std::move(stop)).run();
    })
{}

void TopicSender::send(std::vector<KeyedSet> batch)
{
    {
        const std::scoped_lock lock(m_shared->mutex);
        m_shared->waiting.push_back(std::move(batch));
    }
    m_shared->arrived.notify_one();
}

TopicSender::Progress TopicSender::progress() const
{
    const std::scoped_lock lock(m_shared->mutex);
    return m_shared->progress;
}

} // namespace ringmaster
