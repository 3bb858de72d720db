// SPDX-License-Identifier: GPL-3.0-or-later
// Node: founding a cluster, and what its owner and operators do with its store.
#include "nodecore/engine/node/node_impl.h"

namespace ringmaster {

bool delaysFounding(const NodeConfig& config)
{
    const bool joins = std::any_of(config.join.begin(), config.join.end(), [&config](const QString& address) {
        return address != config.peerAddress;
    });
    return config.foundsAfter > Duration{0} && !joins && !config.awaitsFounding && !config.isFirstStart;
}

void Node::Impl::foundLater()
{
    if (!delaysFounding(m_config) || !ring().isEmpty())
        return;
    m_ports.log.write(
        {Severity::Info,
         "founding-soon",
         QStringLiteral("the data folder is new and there is no --join: this node founds a cluster "
                        "in {ms} ms, unless members of an existing one call it first"),
         {{"ms", m_config.foundsAfter / std::chrono::milliseconds(1)}}});
    foundAt(m_began + m_config.foundsAfter);
}

// Membership::found() does nothing while the node is still storing its record.
void Node::Impl::foundAt(MonoTime when)
{
    m_timers.startAt(when, [this] {
        constexpr Duration retry = std::chrono::milliseconds(100);
        if (!ring().isEmpty())
            return;
        m_membership.found();
        foundAt(m_ports.clock.now() + retry);
    });
}

StoreVerdict Node::storeVerdict() const
{
    return m_impl->m_membership.storeVerdict();
}

Result<void> Node::acceptLoss()
{
    return m_impl->m_membership.acceptLoss();
}

void Node::mergeSets(const std::vector<Replica::Received>& sets,
                     std::function<void(Result<Replica::Merged>)> done)
{
    const auto rehearse = [this, sets](StoreReader& reader) {
        for (const Replica::Received& one : sets)
            m_impl->m_replica.rehearseWrite(reader, one.key);
    };
    m_impl->m_preloader.load(rehearse, [this, sets, done = std::move(done)] {
        if (!isServing())
            return done(
                failure(ErrorCode::Conflict,
                        QStringLiteral("%1 does not serve, so it takes no data.").arg(config().name)));
        const auto isOrdinary = [this](const Replica::Received& one) {
            return m_impl->isOrdinary(one.key.bytes());
        };
        if (!std::all_of(sets.begin(), sets.end(), isOrdinary))
            return done(
                failure(ErrorCode::Conflict, QStringLiteral("Only a decision may write a strict key.")));
        // The reaper must learn of every set that arrives, as in Impl::guardAgainst().
        for (const Replica::Received& one : sets)
            m_impl->m_reaper.received(one.key, one.set);
        m_impl->m_replica.mergeAll(sets, done);
    });
}

} // namespace ringmaster
