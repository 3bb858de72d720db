// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/anti_entropy.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/repair/anti_entropy_round.h"
#include "nodecore/engine/repair/room_filter.h"

#include <QSet>

#include <algorithm>
#include <limits>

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

// ---- the requests of this node's rounds, and the replies to them ------------------------------------------

void AntiEntropy::rehearseNextRequest(StoreReader& reader) const
{
    if (!m_round || m_round->isDescending())
        return;
    const Round& round = *m_round;
    const size_t keys =
        std::min({round.keys.size(), size_t{round.rate.itemsPerRequest}, round.keysPerRequest});
    for (size_t i = 0; i < keys; ++i)
        m_ports.replica.rehearseRead(reader, round.keys[i]);
    if (keys == 0 && !round.slots.empty() && round.slots.front().after)
        (void)reader.scan(round.slots.front(), round.slots.front().slot, 1, 1); // as holdsNothingAfter()
}

void AntiEntropy::loadAndSendNextRequest()
{
    m_round->isLoading = true;
    m_preloader.load([this](StoreReader& reader) { rehearseNextRequest(reader); },
                     [this, round = m_round->id] {
                         if (!isCurrent(round))
                             return;
                         m_round->isLoading = false;
                         sendNextRequest();
                         if (isCurrent(round))
                             sendRequests();
                     });
}

void AntiEntropy::sendNextRequest()
{
    if (m_round->isDescending())
        requestTree();
    else if (!m_round->keys.empty())
        requestSync();
    else
        requestSlots();
}

template <class Request>
void AntiEntropy::sendRequest(const Request& request, Exchange exchange)
{
    const QByteArray bytes = wire::encode(request);
    const MonoTime now = m_ports.clock.now();
    m_ports.bandwidth.spend(bytes.size(), now);
    exchange.subject = wire::subjectOf(request);
    exchange.asked = now;
    m_round->inFlight.emplace(request.id, std::move(exchange));
    startReplyTimeout(Duration{0});
    if (m_ports.transport.send(m_round->peer, bytes) != SendResult::Queued)
        endRound(false);
}

std::optional<AntiEntropy::Exchange> AntiEntropy::takeExchange(NodeId from, const wire::ReplyTo& to)
{
    if (!m_round || !m_round->inFlight.contains(to.id)) {
        m_ports.ids.droppedAsUnknown(to.id);
        return std::nullopt;
    }
    const auto found = m_round->inFlight.find(to.id);
    if (m_round->peer != from || found->second.subject != to.subject) {
        m_ports.ids.droppedAsMismatched();
        return std::nullopt;
    }
    Exchange exchange = std::move(found->second);
    m_round->inFlight.erase(found);
    startRest(exchange.asked);
    startReplyTimeout(Duration{0});
    return exchange;
}

void AntiEntropy::requestTree()
{
    Round& round = *m_round;
    const auto n = static_cast<ptrdiff_t>(std::min<size_t>(round.nodesToAsk.size(), wire::maxTreeNodes));
    round.askedNodes.assign(round.nodesToAsk.begin(), round.nodesToAsk.begin() + n);
    round.nodesToAsk.erase(round.nodesToAsk.begin(), round.nodesToAsk.begin() + n);
    sendRequest(wire::TreeRequest{m_ports.ids.next(), ringDigestText(m_ports.peers.rings()),
                                  static_cast<quint8>(round.level), round.askedNodes},
                Exchange{});
}

// If a slot was equal at any time during the round, each node has what the other had at its beginning.
bool AntiEntropy::hasBeenEqual(Slot slot, quint64 theirHash) const
{
    const bool wasEqual = m_round->looks > 0 && !std::ranges::binary_search(m_round->suspects, slot.value);
    return wasEqual || (theirHash != 0 && theirHash == m_ports.store.slotSummary(slot).hash);
}

// While clients write, most slots differ only by writes in flight. Another look at the hashes costs much less
// than listing the keys of these slots.
void AntiEntropy::lookAgainIfBusy()
{
    constexpr int mostLooks = 4;
    Round& round = *m_round;
    if (++round.looks >= mostLooks || m_ports.pacing.isQuiet() || m_ports.peers.rings().isChanging())
        return;
    round.suspects = std::exchange(round.unequal, {});
    for (const quint16 slot : round.suspects) {
        if (round.nodesToAsk.empty() || round.nodesToAsk.back() != slot / HashTree::fanOut)
            round.nodesToAsk.push_back(slot / HashTree::fanOut);
    }
}

void AntiEntropy::handle(NodeId from, const wire::TreeReply& reply)
{
    if (!takeExchange(from, reply.to))
        return;
    Round& round = *m_round;
    if (!round.isDescending() || !reply.sameRing ||
        reply.hashes.size() != round.askedNodes.size() * HashTree::fanOut)
        return endRound(false);
    const bool isAtSlots = round.level + 1 == HashTree::leafLevel;
    for (size_t i = 0; i < reply.hashes.size(); ++i) {
        const int index =
            round.askedNodes[i / HashTree::fanOut] * HashTree::fanOut + int(i % HashTree::fanOut);
        if (round.shared.tree.at(round.level + 1, index) != reply.hashes[i] &&
            !(isAtSlots && hasBeenEqual(Slot{static_cast<quint16>(index)}, reply.hashes[i])))
            round.unequal.push_back(static_cast<quint16>(index));
    }
    if (round.nodesToAsk.empty() && isAtSlots)
        lookAgainIfBusy();
    if (round.nodesToAsk.empty()) {
        ++round.level;
        round.nodesToAsk.assign(round.unequal.begin(), round.unequal.end());
        round.unequal.clear();
    }
    if (round.nodesToAsk.empty() || !round.isDescending()) {
        m_counters.divergentSlots = round.nodesToAsk.size();
        m_differences.compared(round.peer, round.nodesToAsk.size(), m_ports.clock.now());
        for (const quint16 slot : round.nodesToAsk)
            round.slots.push_back({Slot{slot}, std::nullopt});
        round.nodesToAsk.clear();
        round.level = HashTree::leafLevel;
    }
    sendRequests();
}

namespace {

// Takes up to `most` slots from the queue, ascending. A slot that was queued twice starts at the earlier key.
std::map<Slot, std::optional<Key>> takeSlots(std::deque<ObjectCursor>& from, size_t most)
{
    std::map<Slot, std::optional<Key>> taken;
    for (size_t i = 0; i < most && !from.empty(); ++i) {
        const ObjectCursor& place = from.front();
        const auto [known, isNew] = taken.try_emplace(place.slot, place.after);
        if (!isNew && place.after < known->second)
            known->second = place.after;
        from.pop_front();
    }
    return taken;
}

// The peer may have listed only a few of the slots. To read the others now would be in vain.
wire::SlotsRequest ownListingFor(wire::SlotsRequest request, const wire::SlotsReply& theirs)
{
    request.slots.resize(std::min<size_t>(request.slots.size(), theirs.complete + size_t{1}));
    request.enoughItems = std::numeric_limits<quint16>::max();
    for (wire::SlotsRequest::Item& slot : request.slots)
        slot.wantsObjects = false;
    return request;
}

} // namespace

bool AntiEntropy::holdsNothingAfter(const ObjectCursor& place) const
{
    if (m_ports.store.slotSummary(place.slot).objects == 0)
        return true;
    if (!place.after)
        return false;
    const Result<ObjectPage> page = m_ports.store.scan(place, place.slot, 1, 1);
    return page && page->records.empty();
}

void AntiEntropy::requestSlots()
{
    Round& round = *m_round;
    Exchange exchange;
    wire::SlotsRequest& request = exchange.listing;
    const std::map<Slot, std::optional<Key>> places = takeSlots(round.slots, round.rate.slotsPerRequest);
    request = {m_ports.ids.next(),
               round.shared.objects,
               static_cast<quint32>(round.slots.size()),
               round.rate.itemsPerRequest,
               {}};
    for (const auto& [slot, after] : places) {
        const bool wants = !round.isOwnDiskFull && m_ports.peers.rings().holds(m_ports.peers.self(), slot) &&
                           !(m_cache && m_cache->hasSetsIn(slot)) && holdsNothingAfter({slot, after});
        request.slots.push_back({slot, wants, after});
    }
    const wire::SlotsRequest sent = request;
    sendRequest(sent, std::move(exchange));
}

void AntiEntropy::handle(NodeId from, const wire::SlotsRequest& request)
{
    const bool isComparing = m_round && m_round->peer == from; // in any phase of the round
    const bool goesFirst = isComparing && std::pair(m_round->shared.objects, m_ports.peers.self()) <
                                              std::pair(request.held, from);
    // A peer that holds more would send what the cache has. Two nodes cannot both refuse for this reason.
    const bool prefersCache = cacheState() != SetCache::State::Unused &&
                              objectsSharedWith(from, m_ports.store, m_ports.peers) < request.held;
    if (goesFirst || prefersCache)
        m_answers.refuse(from, request);
    else
        m_answers.answer(from, request);
}

void AntiEntropy::rehearse(StoreReader& reader, const wire::SlotsReply& reply) const
{
    if (m_round && m_round->inFlight.contains(reply.to.id))
        rehearseListSlots(reader, ownListingFor(m_round->inFlight.at(reply.to.id).listing, reply),
                          m_round->rate.bytesPerRequest);
}

void AntiEntropy::handle(NodeId from, const wire::SlotsReply& reply)
{
    const std::optional<Exchange> exchange = takeExchange(from, reply.to);
    if (!exchange)
        return;
    if (reply.error || reply.complete > exchange->listing.slots.size())
        return endRound(false);
    if (reply.complete == 0 && !reply.upTo) {
        m_deferred[from] = m_ports.clock.now() + retryDelay;
        return endRound(false);
    }
    countReceived(objectsIn(reply.items));
    compareSlots(*exchange, reply);
}

// Compares both listings up to the point that both have reached, and queues the rest again.
void AntiEntropy::compareSlots(const Exchange& exchange, const wire::SlotsReply& theirs)
{
    Round& round = *m_round;
    const wire::SlotsRequest& request = exchange.listing;
    const wire::SlotsReply ours =
        listSlots(m_ports.store, ownListingFor(request, theirs), round.rate.bytesPerRequest);
    if (ours.error)
        return endRound(false);
    ListedUpTo reached = std::min(listedUpTo(request, ours), listedUpTo(request, theirs));
    SetsToMerge sets = sortDifferences(differences(ours.items, theirs.items, reached), reached);
    const std::vector<ObjectCursor> left = slotsAfter(request, reached);
    if (!isMutant(Mutant::ForgetUnlistedSlots))
        round.slots.insert(round.slots.begin(), left.begin(), left.end());
    m_counters.keysCompared += ours.items.size() + theirs.items.size();
    m_meter.compared(round.peer, request.slots.size() - left.size(), round.slotsLeft(), m_ports.clock.now());
    // The slots whose sets are being exchanged now are not equal yet.
    m_differences.repaired(round.peer, round.slotsLeft() + request.slots.size() - left.size());
    mergeReceived(std::move(sets), exchange.asked);
}

AntiEntropy::SetsToMerge AntiEntropy::sortDifferences(const std::vector<Difference>& found,
                                                      ListedUpTo& reached)
{
    SetsToMerge sets;
    qsizetype cachedBytes = 0;
    for (const Difference& each : found) {
        const wire::SlotsReply::Item* theirs = each.theirs;
        if (!each.ours && !m_ports.peers.rings().holds(m_ports.peers.self(), theirs->slot))
            continue; // mergeReceived() would ignore the set
        if (!each.ours && m_round->isOwnDiskFull)
            continue; // if it is a tombstone, the peer's own round offers it
        if (!each.ours && !theirs->set.isEmpty()) {
            sets.received.push_back({theirs->key, theirs->set});
            continue;
        }
        const QByteArray cached = each.ours ? QByteArray() : confirmedSet(*theirs);
        if (cached.isEmpty()) {
            queueForSync(each);
            continue;
        }
        m_onTakenFromCache(theirs->key, cached);
        sets.received.push_back({theirs->key, cached});
        ++sets.cached;
        cachedBytes += cached.size();
        if (cachedBytes >= SetMerger::mostBytesMerged / 2) {
            reached = {theirs->slot.value, theirs->key};
            break;
        }
    }
    return sets;
}

QByteArray AntiEntropy::confirmedSet(const wire::SlotsReply::Item& theirs)
{
    if (!m_cache)
        return {};
    const QByteArray set = m_cache->find(theirs.key, theirs.hash);
    return !set.isEmpty() && recordHash(theirs.key, set) == theirs.hash ? set : QByteArray();
}

void AntiEntropy::queueForSync(const Difference& found)
{
    const Key& key = (found.ours ? found.ours : found.theirs)->key;
    if (m_ports.skipped.isPaused(key, found.ours ? found.ours->hash : 0, m_ports.clock.now()))
        m_round->skipped.insert(m_ports.replica.slot(key));
    else
        m_round->keys.push_back(key);
}

void AntiEntropy::requestSync()
{
    Round& round = *m_round;
    wire::SyncRequest request{m_ports.ids.next(), {}};
    Exchange exchange;
    qsizetype bytes = 0;
    QSet<Key> seen;
    const size_t mostKeys = std::min<size_t>(round.rate.itemsPerRequest, round.keysPerRequest);
    while (!round.keys.empty() && request.items.size() < mostKeys && bytes < round.rate.bytesPerRequest) {
        const Key key = round.keys.front();
        round.keys.pop_front();
        if (seen.contains(key))
            continue; // its slot was queued twice
        seen.insert(key);
        Result<QByteArray> held = m_ports.replica.read(key);
        if (!held && held.error().code == ErrorCode::Damaged) {
            // Send an empty set, to receive the peer's copy. The peer does not get ours, so the round proves
            // nothing.
            round.hasDamage = true;
            held = QByteArray();
        }
        if (!held)
            return endRound(false);
        m_ports.replica.mender().renewFormat(key);
        if (round.onlyTakes && (SiblingSet::hasValue(*held) || round.refused.contains(key)))
            held = QByteArray();
        exchange.offersSets |= !held->isEmpty();
        exchange.offersValues |= SiblingSet::hasValue(*held);
        bytes += held->size() + key.bytes().size();
        exchange.keys.push_back(key);
        request.items.push_back({key, std::move(*held)});
    }
    const TransferView::Moved moved = objectsIn(request.items);
    m_counters.objectsGiven += moved.keys;
    m_meter.given(round.peer, moved, m_ports.clock.now());
    sendRequest(request, std::move(exchange));
}

void AntiEntropy::handle(NodeId from, const wire::SyncReply& reply)
{
    const std::optional<Exchange> exchange = takeExchange(from, reply.to);
    if (!exchange)
        return;
    const std::vector<Key>& keys = exchange->keys;
    if (reply.error && reply.error->code == ErrorCode::ReadOnly && exchange->offersSets) {
        m_round->onlyTakes = true;
        if (!exchange->offersValues) // the peer has a value that one of the tombstones has not seen
            m_round->refused.insert(keys.begin(), keys.end());
        m_round->keys.insert(m_round->keys.begin(), keys.begin(), keys.end());
        return sendRequests();
    }
    if (reply.error || reply.complete == 0 || reply.complete > keys.size())
        return endRound(false);
    requeueFrom(keys, reply.complete);
    for (const quint16 number : reply.skipped) {
        if (number < reply.complete)
            skipKey(keys[number]);
    }
    countReceived(objectsIn(reply.items));
    std::vector<ReceivedSet> received;
    for (const wire::SyncRequest::Item& item : reply.items) {
        if (item.set.isEmpty())
            m_round->hasDamage = true; // the peer's copy is damaged
        received.push_back({item.key, item.set});
    }
    mergeReceived({std::move(received)}, exchange->asked);
}

// Queues the keys again that did not fit into the reply, and asks for fewer keys at once from now on.
void AntiEntropy::requeueFrom(const std::vector<Key>& keys, size_t from)
{
    Round& round = *m_round;
    round.keys.insert(round.keys.begin(), keys.begin() + static_cast<ptrdiff_t>(from), keys.end());
    if (from < keys.size())
        round.keysPerRequest = from;
    else if (round.keysPerRequest < round.rate.itemsPerRequest)
        round.keysPerRequest *= 2;
}

void AntiEntropy::skipKey(const Key& key)
{
    m_round->skipped.insert(m_ports.replica.slot(key));
    const Result<Replica::HeldHashes> held = m_ports.replica.heldHashes(key);
    m_ports.skipped.skip(
        key, held ? held->durable.value_or(0) : 0,
        QStringLiteral("%1 cannot merge it with what it holds").arg(m_ports.peers.nameOf(m_round->peer)),
        m_ports.clock.now());
}

void AntiEntropy::countReceived(TransferView::Moved moved)
{
    const MonoTime now = m_ports.clock.now();
    m_ports.bandwidth.spend(static_cast<qint64>(moved.bytes), now);
    m_meter.taken(m_round->peer, moved, now);
}

void AntiEntropy::mergeReceived(SetsToMerge sets, MonoTime asked)
{
    std::vector<ReceivedSet>& received = sets.received;
    // Ignore sets of unowned slots: this node keeps those only until their owners have them.
    received.erase(std::remove_if(received.begin(), received.end(),
                                  [this](const ReceivedSet& one) {
                                      const Slot slot = m_ports.replica.slot(one.key);
                                      return !m_ports.peers.rings().holds(m_ports.peers.self(), slot);
                                  }),
                   received.end());
    if (received.empty())
        return sendRequests();
    const wire::RequestId round = m_round->id;
    ++m_round->merging;
    std::vector<ReceivedSet> fitting = received;
    const size_t leftOut = leaveOutWhatNeedsRoom(fitting, m_ports.replica, m_ports.store).size();
    m_ports.replica.merger().mergeAll(fitting, [this, round, asked, received, leftOut,
                                                cached = sets.cached](const Result<MergedSets>& merged) {
        size_t taken = merged ? merged->complete - merged->skipped.size() : 0;
        taken -= std::min(taken, leftOut);
        m_counters.objectsTaken += taken - std::min(taken, cached);
        if (m_cache)
            m_cache->countMerged(std::min(taken, cached));
        if (!isCurrent(round))
            return;
        --m_round->merging;
        m_round->isOwnDiskFull |= merged ? leftOut > 0 : merged.error().code == ErrorCode::ReadOnly;
        // The rounds of a peer with room exchange the tombstones. Two full nodes must offer their own.
        if (!merged || (m_round->isOwnDiskFull && m_ports.peers.takesValues(m_round->peer)))
            return endRound(false);
        for (const size_t number : merged->skipped)
            m_round->skipped.insert(m_ports.replica.slot(received[number].key));
        for (size_t i = merged->complete; i < received.size(); ++i)
            m_round->keys.push_back(received[i].key);
        startRest(asked);
        sendRequests();
    });
    if (isCurrent(round))
        sendRequests();
}

} // namespace ringmaster
