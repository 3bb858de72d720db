// SPDX-License-Identifier: GPL-3.0-or-later
// Node: ranges and indexes.
#include "nodecore/engine/index/range_operation.h"
#include "nodecore/engine/node/node_impl.h"

#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace ringmaster {

IndexPorts Node::Impl::indexPorts()
{
    return {.clock = m_ports.clock,
            .timers = m_timers,
            .requests = m_transport,
            .notices = m_ports.transport,
            .store = m_indexedStore,
            .log = m_ports.log,
            .replica = m_replica,
            .hints = m_hints,
            .peers = *this,
            .membership = m_membership,
            .voter = m_strict.voter(),
            .ids = m_ids,
            .pacing = pacing(),
            .get = std::bind_front(&Impl::loadAndGet, this),
            .prefixesChanged = [this] { publish(MembersChanged{}); }};
}

Scrubber::Ports Node::Impl::scrubberPorts()
{
    return {.clock = m_ports.clock,
            .timers = m_timers,
            .store = m_ports.store,
            .replica = m_replica,
            .hints = m_hints,
            .pacing = pacing(),
            .inspectIndex = std::bind_front(&IndexBuilder::inspect, &m_indexes.builder()),
            .rehearseIndex = std::bind_front(&IndexBuilder::rehearseInspection, &m_indexes.builder())};
}

void Node::range(RangeRequest request, RangeCallback done)
{
    const auto refusal = [this]() -> std::optional<RequestFailure> {
        std::optional<Error> why = refusalOfClients();
        if (!why)
            why = whyNotToAcknowledge();
        return why ? std::optional(RequestFailure{.error = *why, .quorum = {}}) : std::nullopt;
    };
    if (const auto refused = refusal())
        return done(tl::make_unexpected(*refused));
    auto answer = [refusal, done = std::move(done)](RequestResult<RangePage> page) {
        if (const auto refused = refusal()) // the lease may have ended meanwhile
            page = tl::make_unexpected(*refused);
        done(std::move(page));
    };
    std::make_shared<RangeOperation>(m_impl->m_indexPorts, m_impl->m_names, std::move(request),
                                     std::move(answer))
        ->start(indexedPrefixes());
}

QByteArrayList Node::indexedPrefixes() const
{
    return m_impl->m_indexes.prefixes();
}

void Node::addIndex(const QByteArray& prefix, std::function<void(Result<void>)> done)
{
    if (const std::optional<Error> why = refusalOfClients())
        return done(tl::make_unexpected(*why));
    if (const std::optional<Error> why = whyVersionMayBeStale(); why && !m_impl->m_indexes.isSupported())
        return done(tl::make_unexpected(*why));
    m_impl->m_indexes.add(prefix, std::move(done));
}

void Node::removeIndex(const QByteArray& prefix, std::function<void(Result<void>)> done)
{
    if (const std::optional<Error> why = refusalOfClients())
        return done(tl::make_unexpected(*why));
    m_impl->m_indexes.remove(prefix, std::move(done));
}

std::vector<IndexView> Node::indexes() const
{
    return m_impl->m_indexes.views();
}

quint64 Node::mendedIndexRows() const
{
    return m_impl->m_indexes.builder().mendedRows();
}

} // namespace ringmaster
