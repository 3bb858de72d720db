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
constexpr std::chrono::seconds longestCensus{2};

class KeyCensus : public std::enable_shared_from_this<KeyCensus> {
public:
    KeyCensus(const RespCall& call, QByteArray prefix,
              std::function<void(const Result<KeysByDatabase>&)> done)
        : m_ports(call.ports)
        , m_context(&call.shared->updates)
        , m_prefix(std::move(prefix))
        , m_done(std::move(done))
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
        if (!page && m_prefix.isEmpty())
            return divide(estimatedKeyCount(m_ports.node));
        if (!page)
            return m_done(tl::make_unexpected(page.error().error));
        for (const Key& key : page->keys)
            ++m_counts.at(static_cast<size_t>(databaseOf(key.bytes())));
        m_seen += std::ssize(page->keys);
        const std::optional<ObjectCursor>& next = page->next;
        if (!next)
            return m_done(m_counts);
        if (m_seen > mostKeysCounted || m_deadline.hasExpired() || !m_context)
            return divide(m_prefix.isEmpty() ? estimatedKeyCount(m_ports.node)
                                             : m_seen * slotCount / (next->slot.value + 1));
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
    std::function<void(const Result<KeysByDatabase>&)> m_done;
    QDeadlineTimer m_deadline{longestCensus};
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

void countKeys(const RespCall& call, const QByteArray& prefix,
               std::function<void(const Result<KeysByDatabase>&)> done)
{
    if (prefix.isEmpty() && !hasRespDatabases(call.ports.node))
        return done(KeysByDatabase{estimatedKeyCount(call.ports.node)});
    std::make_shared<KeyCensus>(call, prefix, std::move(done))->readFrom({});
}

} // namespace ringmaster
