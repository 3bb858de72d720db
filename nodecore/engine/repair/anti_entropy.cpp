// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/anti_entropy.h"

#include "nodecore/engine/repair/anti_entropy_round.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr Rate rateBesideClients{1, 256, 256, 256 * 1024};
constexpr Rate rateWhenIdle{4, wire::maxSlotsAsked, 1000, 512 * 1024};

} // namespace

AntiEntropy::AntiEntropy(Ports ports, std::function<void(const CompletedRound&)> roundCompleted)
    : m_ports(ports)
    , m_roundCompleted(std::move(roundCompleted))
    , m_answers({ports.clock, ports.timers, ports.transport, ports.store, ports.replica, ports.peers,
                 ports.bandwidth, m_meter, ports.dropper})
{}

AntiEntropy::~AntiEntropy() = default;

void AntiEntropy::start()
{
    m_started = true;
    beginLater();
}

void AntiEntropy::useCache(SetCache* cache, std::function<void(const Key&, QByteArrayView)> onTaken)
{
    m_cache = cache;
    m_onTakenFromCache = std::move(onTaken);
}

void AntiEntropy::beginLater()
{
    const Duration usual = m_ports.peers.rings().isChanging() ? changeInterval : roundInterval;
    const MonoTime now = m_ports.clock.now();
    MonoTime due = now + (m_urgent.empty() ? usual : Duration{0});
    for (const auto& [peer, over] : m_deferred)
        due = std::clamp(over, now, due);
    m_roundTimer = m_ports.timers.startAt(due, [this] { beginNext(); });
}

void AntiEntropy::compareSoon(NodeId peer)
{
    if (std::find(m_urgent.begin(), m_urgent.end(), peer) == m_urgent.end())
        m_urgent.push_back(peer);
    if (m_round || !m_started)
        return;
    m_ports.timers.cancel(m_roundTimer);
    beginLater();
}

void AntiEntropy::ringChanged()
{
    m_delivered.clear(); // an earlier ring may return
    if (m_round)
        endRound(false);
    for (const NodeId peer : partners())
        compareSoon(peer);
}

int AntiEntropy::requestComparison(std::optional<Slot> slot)
{
    const std::vector<NodeId> peers = partners();
    for (const NodeId peer : peers) {
        if (slot && m_ports.peers.rings().holds(peer, *slot))
            m_requestedSlots.emplace(peer, *slot);
        m_deferred.erase(peer); // the caller reads the counters as soon as isBusy() is false
        compareSoon(peer);
    }
    return static_cast<int>(peers.size());
}

// All other reachable nodes of the ring. Each may share slots with this node, or own some of its unowned
// slots.
std::vector<NodeId> AntiEntropy::partners() const
{
    std::vector<NodeId> partners;
    for (const NodeId node : m_ports.peers.rings().nodes()) {
        if (node != m_ports.peers.self() && m_ports.peers.isReachable(node))
            partners.push_back(node);
    }
    return partners;
}

std::optional<NodeId> AntiEntropy::nextPeer()
{
    std::vector<NodeId> candidates = partners();
    const MonoTime now = m_ports.clock.now();
    std::erase_if(m_refused, [now](const auto& refused) { return refused.second <= now; });
    std::erase_if(candidates, [this](NodeId peer) { return m_refused.contains(peer); });
    // A deferred peer comes first as soon as its delay is over. In the usual order, two nodes with the same
    // rhythm would meet in the middle of each other's rounds again and again.
    std::optional<NodeId> ready;
    std::erase_if(m_deferred, [&](const auto& deferred) {
        const auto [peer, over] = deferred;
        const auto found = std::find(candidates.begin(), candidates.end(), peer);
        if (found == candidates.end())
            return true;
        if (now < over)
            candidates.erase(found);
        else if (!ready)
            ready = peer;
        return ready == peer;
    });
    // Prefer the same peer only once in a row: while it stays busy, others must have their turns.
    if (ready && ready != std::exchange(m_lastRetried, ready))
        return ready;
    m_lastRetried.reset();
    while (!m_urgent.empty()) {
        const NodeId next = m_urgent.front();
        m_urgent.pop_front();
        if (std::find(candidates.begin(), candidates.end(), next) != candidates.end())
            return next;
    }
    if (candidates.empty())
        return std::nullopt;
    const auto after = std::upper_bound(candidates.begin(), candidates.end(), m_lastPeer);
    return after == candidates.end() ? candidates.front() : *after;
}

void AntiEntropy::beginNext()
{
    if (cacheState() == SetCache::State::Filling || m_ports.dropper.isOvertaken()) {
        m_roundTimer = m_ports.timers.startAt(m_ports.clock.now() + changeInterval, [this] { beginNext(); });
        return;
    }
    const std::optional<NodeId> peer = nextPeer();
    if (!peer)
        return beginLater();
    m_lastPeer = *peer;
    m_round.reset(new Round{.id = m_ports.ids.next(),
                            .peer = *peer,
                            .ringDigest = m_ports.peers.rings().digest(),
                            .began = m_ports.clock.now(),
                            .unowned = unownedSlotsOf(*peer, m_ports.store, m_ports.peers),
                            .shared = slotsSharedWith(*peer, m_ports.store, m_ports.peers)});
    m_ports.skipped.removeExpired(m_ports.clock.now());
    const auto known = m_delivered.find(*peer);
    const Delivered delivered = known != m_delivered.end() && known->second.ringDigest == m_round->ringDigest
                                    ? known->second
                                    : Delivered();
    for (const SlotHash& unowned : m_round->unowned) {
        if (!std::binary_search(delivered.slots.begin(), delivered.slots.end(), unowned))
            m_round->slots.push_back({unowned.first, std::nullopt});
    }
    const auto [first, last] = m_requestedSlots.equal_range(*peer);
    for (auto asked = first; asked != last; ++asked)
        m_round->slots.push_back({asked->second, std::nullopt});
    m_requestedSlots.erase(first, last);
    startReplyTimeout(Duration{0});
    sendRequests();
}

bool AntiEntropy::isCurrent(wire::RequestId round) const
{
    return m_round && m_round->id == round;
}

void AntiEntropy::sendRequests()
{
    if (m_round->isLoading)
        return;
    const wire::RequestId round = m_round->id;
    m_round->rate = m_ports.pacing.isQuiet() ? rateWhenIdle : rateBesideClients;
    m_round->rate.bytesPerRequest = m_ports.bandwidth.atMost(m_round->rate.bytesPerRequest);
    m_ports.timers.cancel(m_restTimer);
    while (isCurrent(round) && m_round->hasMore() && m_round->pending() < m_round->window()) {
        const Duration rest = timeToNextRequest();
        if (rest > Duration{0}) {
            startReplyTimeout(rest);
            m_restTimer = m_ports.timers.startAt(m_ports.clock.now() + rest, [this] { sendRequests(); });
            return;
        }
        m_bandwidthReadyAt.reset();
        if (m_preloader.mustWaitFor([this](StoreReader& reader) { rehearseNextRequest(reader); }))
            return loadAndSendNextRequest();
        sendNextRequest();
    }
    if (isCurrent(round) && m_round->pending() == 0)
        endRound(true);
}

Duration AntiEntropy::timeToNextRequest()
{
    const MonoTime now = m_ports.clock.now();
    if (!m_bandwidthReadyAt)
        m_bandwidthReadyAt = now + m_ports.bandwidth.wait(now);
    return std::max(m_restUntil - now, *m_bandwidthReadyAt - now);
}

void AntiEntropy::startRest(MonoTime asked)
{
    const MonoTime now = m_ports.clock.now();
    m_restUntil = now + m_ports.pacing.restAfter(now - asked);
}

void AntiEntropy::startReplyTimeout(Duration rest)
{
    m_ports.timers.cancel(m_roundTimer);
    m_roundTimer =
        m_ports.timers.startAt(m_ports.clock.now() + rest + replyTimeout, [this] { endRound(false); });
}

void AntiEntropy::linkLost(NodeId peer)
{
    m_delivered.erase(peer);
    if (m_round && m_round->peer == peer)
        endRound(false);
}

void AntiEntropy::endRound(bool completed)
{
    const std::unique_ptr<Round> round = std::move(m_round);
    completed = completed && !round->isOwnDiskFull;
    m_bandwidthReadyAt.reset();
    m_ports.timers.cancel(m_restTimer);
    if (completed && !round->hasDamage && round->ringDigest == m_ports.peers.rings().digest()) {
        std::erase_if(round->unowned, [&round](const SlotHash& unowned) {
            return round->onlyTakes || round->skipped.contains(unowned.first);
        });
        m_delivered[round->peer] = {round->ringDigest, round->unowned};
        m_roundCompleted({round->peer, round->ringDigest, round->began, round->unowned,
                          round->skipped.empty(), round->onlyTakes});
    }
    const bool isExchanged = completed && !round->onlyTakes;
    if (isExchanged && !round->hasDamage)
        m_differences.repaired(round->peer, round->skipped.size());
    m_counters.rounds += isExchanged ? 1 : 0;
    // At the pace of a ring change, a full disk would get the same sets ten times a second.
    if ((round->onlyTakes || round->isOwnDiskFull) && m_ports.peers.rings().isChanging())
        m_refused[round->peer] = m_ports.clock.now() + roundInterval;
    m_ports.timers.cancel(m_roundTimer);
    beginLater();
}

} // namespace ringmaster
