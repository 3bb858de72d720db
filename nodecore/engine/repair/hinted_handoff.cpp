// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/hinted_handoff.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/repair/room_filter.h"

#include <QSet>

#include <algorithm>
#include <limits>
#include <numeric>
#include <utility>

namespace ringmaster {

namespace {

// Limits of one message. Small enough that a client's request to the owner does not wait long behind it.
constexpr size_t maxHintsPerMessage = 512;
constexpr qsizetype maxHandoffBytes = 512 * 1024;

// The rest after a full disk has refused a hint: at most 1 MB, or 2 000 hints, are sent in vain each second.
constexpr Duration restPerRefusedByte = std::chrono::microseconds(1);
constexpr qsizetype leastRefusedBytes = 500;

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

std::function<bool(HintStore::HintNumber)> HintedHandoff::leftOutFor(NodeId owner) const
{
    const auto pass = m_passes.find(owner);
    return [this, upTo = pass == m_passes.end() ? 0 : pass->second.offeredUpTo](
               HintStore::HintNumber number) { return number <= upTo || m_postponed.contains(number); };
}

// At most one hint per key; another one for the same key goes with the next message.
Result<std::vector<HintStore::Hint>> HintedHandoff::nextHints(NodeId owner)
{
    const MonoTime now = m_ports.clock.now();
    std::erase_if(m_postponed, [now](const auto& postponed) { return postponed.second <= now; });
    Result<std::vector<HintStore::Hint>> hints =
        m_ports.hints.oldest(owner, maxHintsPerMessage, maxHandoffBytes, leftOutFor(owner));
    if (!hints)
        return hints;
    if (hints->empty())
        m_passes.erase(owner); // the next scan begins with the oldest hint again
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
    const auto pass = m_passes.find(owner);
    const bool isResting = pass != m_passes.end() && m_ports.clock.now() < pass->second.restsUntil;
    if (!isPossible || isResting || m_deliveries.contains(owner) || !m_loading.insert(owner).second)
        return;
    const auto rehearse = [this, owner](StoreReader& reader) {
        for (const Key& key : m_ports.hints.rehearseOldest(reader, owner, maxHintsPerMessage, maxHandoffBytes,
                                                           leftOutFor(owner))) {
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
    merge(std::move(received), [this, owner, id](wire::HandoffReply reply) {
        const auto found = m_deliveries.find(owner);
        if (found != m_deliveries.end() && found->second.awaited.id == id)
            confirmHeld(owner, std::move(reply));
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
    merge(std::move(received), [this, from, to = wire::replyTo(request)](wire::HandoffReply reply) {
        reply.to = to;
        (void)m_ports.transport.send(from, wire::encode(reply)); // if it is lost, the hints are sent again
    });
}

// With the error ReadOnly, the reply still says which hints are held.
void HintedHandoff::merge(std::vector<ReceivedSet> received, std::function<void(wire::HandoffReply)> done)
{
    const std::vector<size_t> leftOut = leaveOutWhatNeedsRoom(received, m_ports.replica, m_ports.store);
    m_ports.replica.merger().mergeAll(
        received, [leftOut, done = std::move(done)](const Result<MergedSets>& merged) {
            wire::HandoffReply reply{{}, std::nullopt, 0, {}};
            if (!merged) {
                reply.error = merged.error();
                return done(std::move(reply));
            }
            reply.complete = static_cast<quint16>(merged->complete);
            for (quint16 i = 0; i < reply.complete; ++i) {
                if (std::ranges::binary_search(leftOut, i) || std::ranges::binary_search(merged->skipped, i))
                    reply.skipped.push_back(i);
            }
            if (!leftOut.empty())
                reply.error = noRoomForValues();
            done(std::move(reply));
        });
}

void HintedHandoff::handle(NodeId from, const wire::HandoffReply& reply)
{
    const auto found = m_deliveries.find(from);
    if (found == m_deliveries.end() || found->second.awaited.id != reply.to.id)
        return m_ports.ids.droppedAsUnknown(reply.to.id);
    if (found->second.awaited != reply.to)
        return m_ports.ids.droppedAsMismatched();
    confirmHeld(from, reply);
}

// The owner holds the hints, or this node holds them in its own replica.
void HintedHandoff::confirmHeld(NodeId owner, wire::HandoffReply reply)
{
    Delivery& delivery = m_deliveries.at(owner);
    const bool isFull = reply.error && reply.error->code == ErrorCode::ReadOnly;
    if (isFull && reply.complete == 0) { // it has refused them all
        reply.complete = static_cast<quint16>(delivery.hints.size());
        reply.skipped.resize(reply.complete);
        std::iota(reply.skipped.begin(), reply.skipped.end(), quint16{0});
    }
    if ((reply.error && !isFull) || reply.complete == 0 || reply.complete > delivery.hints.size())
        return; // the hints are sent again after replyTimeout
    std::vector<HintStore::Hint> given = std::exchange(delivery.hints, {});
    given.erase(given.begin() + reply.complete, given.end());
    const MonoTime now = m_ports.clock.now();
    const Duration exchange = now - delivery.sent;
    std::vector<HintStore::Hint> held;
    std::vector<HintStore::HintNumber> numbers;
    qsizetype refusedBytes = 0;
    for (quint16 i = 0; i < reply.complete; ++i) {
        if (!std::ranges::binary_search(reply.skipped, i)) {
            held.push_back(given[i]);
            numbers.push_back(given[i].number);
        } else if (isFull) {
            refusedBytes += std::max(given[i].set.size(), leastRefusedBytes);
            shrinkIfDeleted(given[i]);
        } else {
            m_postponed[given[i].number] = now + retryDelay;
        }
    }
    if (isFull || m_passes.contains(owner))
        advancePass(owner, given, refusedBytes);
    if (!delivery.isAdoption && !held.empty()) {
        m_delivered += held.size();
        m_onDelivered(owner, held);
    }
    m_beforeDeletion(held, [this, owner, numbers, exchange] { deleteHints(owner, numbers, exchange); });
}

// The owner cannot confirm a deleted value if it had no room even for the tombstone.
void HintedHandoff::shrinkIfDeleted(const HintStore::Hint& hint)
{
    const QByteArray own = m_ports.replica.read(hint.key).value_or(QByteArray());
    if (own.isEmpty() || own == hint.set || SiblingSet::hasValue(own))
        return;
    Result<SiblingSet> tombstone = SiblingSet::decode(hint.key, own);
    const Result<SiblingSet> hinted = SiblingSet::decode(hint.key, hint.set);
    if (!tombstone || !hinted || tombstone->merge(*hinted))
        return;
    // keep() replaces only the newest hint of the key, and a crash may have left an older one.
    const auto forgetOld = [this, number = hint.number](const Result<void>& kept) {
        if (kept)
            m_ports.hints.forget({number}, [](const Result<void>&) {});
    };
    m_ports.hints.keep(hint.owner, hint.slot, hint.key, own, {}, forgetOld);
}

void HintedHandoff::advancePass(NodeId owner, const std::vector<HintStore::Hint>& offered,
                                qsizetype refusedBytes)
{
    const auto owed = m_ports.hints.owed().find(owner);
    const quint64 hints = owed == m_ports.hints.owed().end() ? 0 : owed->second.hints;
    Pass& pass = m_passes.try_emplace(owner, Pass{.hintsLeft = hints}).first->second;
    pass.hintsLeft -= std::min<quint64>(pass.hintsLeft, offered.size());
    pass.offeredUpTo =
        pass.hintsLeft > 0 ? offered.back().number : std::numeric_limits<HintStore::HintNumber>::max();
    pass.restsUntil = m_ports.clock.now() + refusedBytes * restPerRefusedByte;
}

void HintedHandoff::deleteHints(NodeId owner, const std::vector<HintStore::HintNumber>& numbers,
                                Duration exchange)
{
    m_ports.hints.forget(numbers, [this, owner, exchange](const Result<void>&) {
        endDelivery(owner);
        Duration pause =
            std::max(m_ports.pacing.restAfter(exchange), m_ports.bandwidth.wait(m_ports.clock.now()));
        if (const auto pass = m_passes.find(owner); pass != m_passes.end())
            pause = std::max(pause, pass->second.restsUntil - m_ports.clock.now());
        if (pause == Duration{0})
            return deliverTo(owner);
        m_ports.timers.startAt(m_ports.clock.now() + pause, [this, owner] { deliverTo(owner); });
    });
}

} // namespace ringmaster
