// SPDX-License-Identifier: GPL-3.0-or-later
// Node: where strict keys and ordinary ones part.
#include "nodecore/engine/node/node_impl.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

strict::Ports Node::Impl::strictPorts()
{
    return {.clock = m_ports.clock,
            .timers = m_timers,
            .random = m_ports.random,
            .transport = m_transport,
            .store = m_ports.store,
            .log = m_ports.log,
            .replica = m_replica,
            .hints = m_hints,
            .peers = *this,
            .membership = m_membership,
            .ids = m_ids,
            .traces = m_traces};
}

void Node::Impl::get(GetRequest&& request, GetCallback&& done)
{
    if (request.options.allowsStale)
        request.options.quorum = request.options.quorum.value_or(1);
    if (request.options.allowsStale || isOrdinary(request.key.bytes()))
        m_coordinator.get(std::move(request), std::move(done));
    else
        m_strict.get(std::move(request), std::move(done));
}

void Node::Impl::put(PutRequest&& request, PutCallback&& done)
{
    if (!isOrdinary(request.key.bytes()))
        return m_strict.put(std::move(request), std::move(done));
    if (!request.increment)
        return m_coordinator.put(std::move(request), std::move(done));
    const QString why =
        u"Only a strict key counts exactly, and this key is not strict. Nothing was written. Declare a prefix for counters with \"ringctl strict add PREFIX\", or use a counter that merges itself: \"ringctl counter add KEY N\"."_s;
    done(tl::make_unexpected(RequestFailure{.error = {ErrorCode::Conflict, why}, .quorum = {}}));
}

bool Node::Impl::needsUnownedSlots() const
{
    return m_strict.isMovingVotes() || m_membership.settings().nextStrict;
}

std::vector<bool> Node::Impl::areInFlight(const std::vector<Key>& keys)
{
    std::vector<bool> busy = m_coordinator.areInFlight(keys);
    for (size_t i = 0; i < keys.size(); ++i)
        busy[i] = busy[i] || m_strict.objectsToReaping(keys[i]);
    return busy;
}

void Node::Impl::warnOfOtherPrefixes()
{
    const ClusterSettings& settings = m_membership.settings();
    if (!settings.isKnown() || std::exchange(m_hasComparedPrefixes, true))
        return;
    if (!std::ranges::all_of(m_config.strict.all(), [&settings](const QByteArray& prefix) {
            return settings.strict.covers(prefix);
        }))
        m_ports.log.write(
            {Severity::Warning,
             "strict-option-ignored",
             u"--strict {wanted} only founds a cluster. This cluster's strict prefixes are: {now}. Change them with \"ringctl strict add\""_s,
             {{"wanted", m_config.strict.describe()}, {"now", settings.strict.describe()}}});
}

bool Node::isStrict(const Key& key) const
{
    return settings().strict.covers(key.bytes());
}

void Node::changeStrictPrefixes(const StrictPrefixes& wanted, std::function<void(Result<void>)> done)
{
    if (const std::optional<Error> why = whyVersionMayBeStale())
        return done(tl::make_unexpected(*why));
    m_impl->m_strict.changePrefixes(wanted, std::move(done));
}

quint64 Node::highestStrictVersion() const
{
    return m_impl->m_strict.highestVersion();
}

void Node::finishOpenVotes(std::function<void(Result<void>)> done) const
{
    m_impl->m_strict.finishOpenVotes(std::move(done));
}

void Node::skipStrictVersions(quint64 upTo, std::function<void(Result<void>)> done)
{
    m_impl->m_strict.skipVersions(upTo, std::move(done));
}

} // namespace ringmaster
