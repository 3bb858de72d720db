// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/hinted_handoff.h"

#include "nodecore/base/mutant.h"

#include <QSet>

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

// Limits of one message. Small enough that a client's request to the owner does not wait long behind it.
constexpr size_t maxHintsPerMessage = 512;
constexpr qsizetype maxHandoffBytes = 512 * 1024;

} // namespace

HintedHandoff::HintedHandoff(Ports ports, BeforeDeletion beforeDeletion, Delivered delivered)
    : m_ports(ports)
    , m_beforeDeletion(std::move(beforeDeletion))
    , m_onDelivered(std::move(delivered))
{}

void HintedHandoff::start()
{
    scanOwners();
}

void HintedHandoff::scanOwners()
{
    std::vector<NodeId> owners;
    for (const auto& [owner, tally] : m_ports.hints.owed())
        owners.push_back(owner);
    for (const NodeId owner : owners)
        deliverTo(owner);
    m_ports.timers.startAt(m_ports.clock.now() + scanInterval, [this] { scanOwners(); });
}

// At most one hint per key; another one for the same key goes with the next message.
Result<std::vector<HintStore::Hint>> HintedHandoff::nextHints(NodeId owner)
{
    const MonoTime now = m_ports.clock.now();
    std::erase_if(m_postponed, [now](const auto& postponed) { return postponed.second <= now; });
    Result<std::vector<HintStore::Hint>> hints =
        m_ports.hints.oldest(owner, maxHintsPerMessage, maxHandoffBytes,
                             [this](HintStore::HintNumber number) { return m_postponed.contains(number); });
    if (!hints)
        return hints;
    QSet<Key> seen;
    std::erase_if(*hints, [&seen](const HintStore::Hint& hint) {
        const bool twice = seen.contains(hint.key);
        seen.insert(hint.key);
        return twice;
    });
    return hints;
}

bool HintedHandoff::isAdopting(NodeId owner) const
{
    return m_ports.peers.rings().isOutside(owner) || owner == m_ports.peers.self() || m_ports.hasLeft();
}

void HintedHandoff::deliverTo(NodeId owner)
{
    const bool isPossible = isAdopting(owner) || m_ports.peers.isReachable(owner);
    if (!isPossible || m_deliveries.contains(owner) || !m_loading.insert(owner).second)
        return;
    const auto rehearse = [this, owner](StoreReader& reader) {
        const auto isPostponed = [this](HintStore::HintNumber hint) { return m_postponed.contains(hint); };
        for (const Key& key :
             m_ports.hints.rehearseOldest(reader, owner, maxHintsPerMessage, maxHandoffBytes, isPostponed)) {
            if (isAdopting(owner))
                m_ports.replica.rehearseWrite(reader, key);
            else
                m_ports.replica.rehearseRead(reader, key); // BeforeDeletion looks at this node's own copy
        }
    };
    m_preloader.load(rehearse, [this, owner] {
        m_loading.erase(owner);
        if (isAdopting(owner))
            adoptHints(owner);
        else if (m_ports.peers.isReachable(owner))
            sendHints(owner);
    });
}

void HintedHandoff::sendHints(NodeId owner)
{
    Result<std::vector<HintStore::Hint>> hints = nextHints(owner);
    if (!hints || hints->empty())
        return; // an unreadable hint is kept; the store's health reports the read error
    wire::HandoffRequest request{m_ports.ids.next(), {}};
    for (const HintStore::Hint& hint : *hints)
        request.items.push_back({hint.key, hint.set});
    const QByteArray bytes = wire::encode(request);
    if (m_ports.transport.send(owner, bytes) != SendResult::Queued)
        return;
    m_ports.bandwidth.spend(bytes.size(), m_ports.clock.now());
    const TimerId timer =
        m_ports.timers.startAt(m_ports.clock.now() + replyTimeout, [this, owner] { endDelivery(owner); });
    if (isMutant(Mutant::DropHintEarly)) {
        for (const HintStore::Hint& hint : *hints)
            m_ports.hints.forget({hint.number}, [](const Result<void>&) {});
    }
    m_deliveries[owner] = {wire::replyTo(request), std::move(*hints), timer, m_ports.clock.now(), false};
}

void HintedHandoff::adoptHints(NodeId owner)
{
    Result<std::vector<HintStore::Hint>> hints = nextHints(owner);
    if (!hints || hints->empty())
        return;
    std::vector<ReceivedSet> received;
    for (const HintStore::Hint& hint : *hints)
        received.push_back({hint.key, hint.set});
    if (isMutant(Mutant::ForgetHintsOfRemoved))
        received.clear();
    const MonoTime now = m_ports.clock.now();
    const TimerId timer = m_ports.timers.startAt(now + replyTimeout, [this, owner] { endDelivery(owner); });
    const wire::RequestId id = m_ports.ids.next(); // identifies this adoption; not sent to any node
    m_deliveries[owner] = {{id, 0}, std::move(*hints), timer, now, true};
    m_ports.replica.merger().mergeAll(received, [this, owner, id](const Result<MergedSets>& merged) {
        const auto found = m_deliveries.find(owner);
        if (merged && found != m_deliveries.end() && found->second.awaited.id == id)
            confirmHeld(owner, merged->complete, merged->skipped);
    });
}

void HintedHandoff::endDelivery(NodeId owner)
{
    const auto found = m_deliveries.find(owner);
    if (found == m_deliveries.end())
        return;
    m_ports.timers.cancel(found->second.replyTimer);
    m_deliveries.erase(found);
}

void HintedHandoff::linkLost(NodeId owner)
{
    endDelivery(owner);
}

void HintedHandoff::handle(NodeId from, const wire::HandoffRequest& request)
{
    std::vector<ReceivedSet> received;
    for (const wire::SyncRequest::Item& item : request.items)
        received.push_back({item.key, item.set});
    m_ports.replica.merger().mergeAll(received, [this, from, to = wire::replyTo(request)](
                                                    const Result<MergedSets>& merged) {
        wire::HandoffReply reply{to, std::nullopt, 0, {}};
        if (merged) {
            reply.complete = static_cast<quint16>(merged->complete);
            reply.skipped.assign(merged->skipped.begin(), merged->skipped.end());
        } else {
            reply.error = merged.error();
        }
        (void)m_ports.transport.send(from, wire::encode(reply)); // if it is lost, the hints are sent again
    });
}

void HintedHandoff::handle(NodeId from, const wire::HandoffReply& reply)
{
    const auto found = m_deliveries.find(from);
    if (found == m_deliveries.end() || found->second.awaited.id != reply.to.id)
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    if (found->second.awaited != reply.to)
        return m_ports.ids.droppedAsMismatched();
    if (reply.error || reply.complete == 0 || reply.complete > found->second.hints.size())
        return; // the hints are sent again after replyTimeout
    confirmHeld(from, reply.complete, {reply.skipped.begin(), reply.skipped.end()});
}

// The owner holds the hints, or this node holds them in its own replica.
void HintedHandoff::confirmHeld(NodeId owner, size_t complete, const std::vector<size_t>& skipped)
{
    Delivery& delivery = m_deliveries.at(owner);
    const std::vector<HintStore::Hint> given = std::exchange(delivery.hints, {});
    const MonoTime now = m_ports.clock.now();
    const Duration exchange = now - delivery.sent;
    std::vector<HintStore::Hint> held;
    std::vector<HintStore::HintNumber> numbers;
    for (size_t i = 0; i < complete; ++i) {
        if (std::binary_search(skipped.begin(), skipped.end(), i)) {
            m_postponed[given[i].number] = now + retryDelay;
            continue;
        }
        held.push_back(given[i]);
        numbers.push_back(given[i].number);
    }
    if (!delivery.isAdoption) {
        m_delivered += held.size();
        m_onDelivered(owner, held);
    }
    m_beforeDeletion(held, [this, owner, numbers, exchange] { deleteHints(owner, numbers, exchange); });
}

void HintedHandoff::deleteHints(NodeId owner, const std::vector<HintStore::HintNumber>& numbers,
                                Duration exchange)
{
    m_ports.hints.forget(numbers, [this, owner, exchange](const Result<void>&) {
        endDelivery(owner);
        const Duration pause =
            std::max(m_ports.pacing.restAfter(exchange), m_ports.bandwidth.wait(m_ports.clock.now()));
        if (pause == Duration{0})
            return deliverTo(owner);
        m_ports.timers.startAt(m_ports.clock.now() + pause, [this, owner] { deliverTo(owner); });
    });
}

} // namespace ringmaster
