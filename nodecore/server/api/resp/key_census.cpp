// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/key_census.h"

#include "nodecore/engine/ring/key_estimate.h"
#include "nodecore/server/api/resp/shared.h"

#include <QDeadlineTimer>
#include <QPointer>

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>

namespace ringmaster {

namespace {

constexpr qint64 mostKeysCounted = 10'000;
constexpr std::chrono::seconds longestEstimate{2};
constexpr std::chrono::seconds longestCount{30};

class KeyCensus : public std::enable_shared_from_this<KeyCensus> {
public:
    // database: the one to count exactly; none for an estimate of all.
    KeyCensus(const RespCall& call, std::optional<int> database,
              std::function<void(const Result<KeysByDatabase>&)> done)
        : m_ports(call.ports)
        , m_context(&call.shared->updates)
        , m_prefix(prefixOfDatabase(database.value_or(0)))
        , m_isExact(database.has_value())
        , m_done(std::move(done))
        , m_deadline(database ? longestCount : longestEstimate)
    {}

    void readFrom(const ObjectCursor& cursor)
    {
        m_ports.keys.keys({.partitioner = m_ports.node.config().partitioner,
                           .from = cursor,
                           .prefix = m_prefix,
                           .limit = wire::maxKeysInPage},
                          std::bind_front(&KeyCensus::take, shared_from_this()));
    }

private:
    void take(const RequestResult<PageOfKeys>& page)
    {
        if (!page && !m_isExact)
            return divide(estimatedKeyCount(m_ports.node));
        if (!page)
            return m_done(std::unexpected(page.error().error));
        const bool hasDatabases = hasRespDatabases(m_ports.node);
        for (const Key& key : page->keys)
            ++m_counts.at(hasDatabases ? static_cast<size_t>(databaseOf(key.bytes())) : 0);
        m_seen += std::ssize(page->keys);
        const std::optional<ObjectCursor>& next = page->next;
        if (!next)
            return m_done(m_counts);
        const bool mustEnd = m_deadline.hasExpired() || !m_context;
        if (m_isExact && mustEnd)
            return m_done(
                failure(ErrorCode::TooLarge,
                        QStringLiteral("there are too many keys to count. INFO keyspace has an estimate")));
        if (!m_isExact && (mustEnd || m_seen > mostKeysCounted))
            return divide(estimatedKeyCount(m_ports.node));
        // A node that holds the keys itself answers at once, so other work gets a turn between two pages.
        QMetaObject::invokeMethod(
            m_context.data(), [self = shared_from_this(), cursor = *next] { self->readFrom(cursor); },
            Qt::QueuedConnection);
    }

    // Answers with the shares of the total that the databases have in the sample.
    void divide(qint64 total)
    {
        if (m_seen == 0)
            return m_done(KeysByDatabase{total});
        for (qint64& count : m_counts)
            count = count * std::max(total, m_seen) / m_seen;
        m_done(m_counts);
    }

    RespPorts m_ports;
    QPointer<QObject> m_context;
    QByteArray m_prefix;
    bool m_isExact;
    std::function<void(const Result<KeysByDatabase>&)> m_done;
    QDeadlineTimer m_deadline;
    KeysByDatabase m_counts{};
    qint64 m_seen = 0;
};

} // namespace

qint64 estimatedKeyCount(const NodeHealth& node)
{
    KeyEstimate estimate;
    for (const MemberView& each : node.members().members) {
        if (each.reachable || each.member.id == node.id())
            estimate.add(each.keys, each.replicaSlots);
    }
    return static_cast<qint64>(estimate.keys());
}

void countKeys(const RespCall& call, int database, std::function<void(const Result<KeysByDatabase>&)> done)
{
    std::make_shared<KeyCensus>(call, database, std::move(done))->readFrom({});
}

void estimateKeys(const RespCall& call, KeySampler::Done done)
{
    auto withTtls = [shared = call.shared, alive = QPointer<QObject>(&call.shared->updates),
                     done = std::move(done)](const Result<KeysByDatabase>& counts) {
        if (!alive)
            return;
        shared->sampler.estimate([counts = *counts, done](KeyspaceFigures figures) {
            std::ranges::transform(figures, counts, figures.begin(), &DatabaseFigures::scaledTo);
            done(figures);
        });
    };
    if (hasRespDatabases(call.ports.node))
        std::make_shared<KeyCensus>(call, std::nullopt, std::move(withTtls))->readFrom({});
    else
        withTtls(KeysByDatabase{estimatedKeyCount(call.ports.node)});
}

} // namespace ringmaster
