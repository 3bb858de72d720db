// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/subtotal_folder.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr qsizetype maxFoldProofs = 10'000; // running ones, and as many complete ones

} // namespace

SubtotalFolder::SubtotalFolder(Ports ports, ReapRules rules)
    : m_ports(std::move(ports))
    , m_node(m_ports.coordinator.ports())
    , m_rules(rules)
    , m_preloader(m_ports.store)
{
    if (m_rules.after > Duration{0})
        m_ports.coordinator.beforeEachUpdate(std::bind_front(&SubtotalFolder::prepare, this));
}

void SubtotalFolder::prepare(const Key& key, Edit& update)
{
    const Slot slot = m_node.replica.slot(key);
    if (m_running.contains(key) || !m_node.peers.ring().isPrimary(m_node.peers.self(), slot))
        return;
    const QByteArray stored =
        m_ports.store.latestObject(slot, key).value_or(std::nullopt).value_or(QByteArray());
    crdt::FoldOrder order;
    if (stored.size() < order.leastBytes)
        return;
    const SiblingSet own = m_node.replica.decode(key, stored).value_or(SiblingSet());
    order.leastBytes += crdt::foldBytesPerActor * std::ssize(own.context().entries());
    const bool awaitsFold = crdt::awaitsFold(own);
    if (awaitsFold)
        order.provenSeal = m_complete.value(key).provenSealOf(own);
    crdt::addFoldOrder(update, order);
    if (order.provenSeal != 0)
        return; // The proof stays, because this update may be refused.
    m_complete.remove(key);
    if (awaitsFold)
        begin(key);
}

void SubtotalFolder::begin(const Key& key)
{
    const Attempt attempt{.rings = m_node.peers.rings().digest(), .members = m_ports.members()};
    if (m_running.size() >= maxFoldProofs || !isClusterUnchanged(attempt))
        return;
    m_running.insert(key, attempt);
    askAfter(m_rules.quiet, key);
}

void SubtotalFolder::askAfter(Duration wait, const Key& key)
{
    m_ports.timers.startAt(m_node.clock.now() + wait, [this, key] {
        m_preloader.load([this, key](StoreReader& reader) { m_node.replica.rehearseRead(reader, key); },
                         [this, key] { ask(key); });
    });
}

void SubtotalFolder::ask(const Key& key)
{
    m_ports.coordinator.heldBy(m_running.value(key).members, key, {},
                               std::bind_front(&SubtotalFolder::takeAnswers, this, key));
}

// After a failure, the next update of the key begins another attempt.
void SubtotalFolder::takeAnswers(const Key& key, const PlacementView& answers)
{
    Attempt attempt = m_running.take(key);
    const std::optional<std::vector<SiblingSet>> copies = copiesOfPrimaries(key, answers);
    if (!copies || !isClusterUnchanged(attempt) || !attempt.proof.addRound(*copies))
        return;
    if (attempt.proof.isComplete()) {
        if (m_complete.size() >= maxFoldProofs)
            m_complete.clear();
        m_complete.insert(key, attempt.proof);
        return;
    }
    m_running.insert(key, attempt);
    // The requests that were running during the first round may hold a copy without the seal.
    const Duration untilRequestsHaveEnded = std::max<Duration>(m_rules.after, 2 * maxRequestTimeout);
    askAfter(attempt.proof.rounds() == 1 ? untilRequestsHaveEnded : m_rules.quiet, key);
}

bool SubtotalFolder::isClusterUnchanged(const Attempt& attempt) const
{
    const PeerDirectory& peers = m_node.peers;
    const auto isSound = [&peers](NodeId node) { return peers.isReachable(node) && !peers.isUnfilled(node); };
    return !peers.rings().isChanging() && peers.rings().digest() == attempt.rings &&
           m_ports.members() == attempt.members && std::ranges::all_of(attempt.members, isSound);
}

std::optional<std::vector<SiblingSet>> SubtotalFolder::copiesOfPrimaries(const Key& key,
                                                                         const PlacementView& answers) const
{
    if (m_node.hints.holds(key) || m_node.peers.ring().isEmpty()) // its own answer lacks its hints
        return std::nullopt;
    const std::vector<NodeId>& primaries = m_node.peers.ring().preferenceList(m_node.replica.slot(key));
    std::vector<SiblingSet> copies;
    for (const PlacementReplica& member : answers.preferenceList) {
        const bool isPrimary = std::ranges::count(primaries, member.node) > 0;
        if (!member.siblings || (!isPrimary && !member.set.isEmpty()))
            return std::nullopt;
        if (isPrimary)
            copies.push_back(member.set);
    }
    return copies.size() == primaries.size() ? std::optional(std::move(copies)) : std::nullopt;
}

} // namespace ringmaster
