// SPDX-License-Identifier: GPL-3.0-or-later
// Anti-entropy: compares this node with one peer after another and repairs the differences.
//
// A round compares one peer. It descends the hash trees over the slots that both nodes replicate, lists the
// keys of the slots that differ, and exchanges the sets that differ; each node merges what it receives. Slots
// that are empty here are copied whole. Two equal replicas need one request and one reply.
//
// A node may still hold slots of which it is no longer a replica, after a ring change for example: its
// unowned slots. A round also copies those to the owners. RangeDropper deletes them later.
//
// This node runs one round at a time, with one request in flight and rests (see Pacing) while clients are
// active, and a few requests otherwise. If two nodes start a round with each other, the one that holds less
// continues, because it copies whole slots; the other tries again later. Rounds have no state on disk: an
// interrupted round is forgotten.
//
// A new node may have a SetCache. It then asks for listings without sets, and takes the sets that they
// confirm from the cache.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/repair/anti_entropy_answers.h"
#include "nodecore/engine/repair/pacing.h"
#include "nodecore/engine/repair/peer_differences.h"
#include "nodecore/engine/repair/set_cache.h"
#include "nodecore/engine/repair/skipped_keys.h"
#include "nodecore/engine/repair/slot_listing.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/message.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>

namespace ringmaster {

class AntiEntropy {
public:
    struct Ports {
        const Clock& clock;
        Timers& timers;
        Transport& transport;
        Store& store;
        Replica& replica;
        const PeerDirectory& peers;
        wire::RequestIds& ids;
        BandwidthLimit& bandwidth;
        SkippedKeys& skipped;
        const RangeDropper& dropper;
        Pacing pacing = {};
    };
    // Time between two rounds.
    static constexpr Duration roundInterval = std::chrono::seconds(5);
    // The same while the ring changes. A change ends only after rounds that both nodes began with the same
    // rings.
    static constexpr Duration changeInterval = std::chrono::milliseconds(100);
    // A round ends if the peer does not answer a request within this time.
    static constexpr Duration replyTimeout = std::chrono::seconds(10);
    // How long to wait before retrying a peer that is running a round with this node.
    static constexpr Duration retryDelay = std::chrono::seconds(2);

    struct Counters {
        quint64 rounds = 0;       // completed
        quint64 keysCompared = 0; // in slots that differed
        quint64 objectsGiven = 0;
        quint64 objectsTaken = 0;   // received and merged
        quint64 divergentSlots = 0; // in the last round
    };

    // The result of a completed round. In all slots that both nodes replicate, each node holds everything
    // that the other one held when the round began.
    struct CompletedRound {
        NodeId peer;
        quint64 ringDigest = 0; // both nodes saw these rings
        MonoTime began;
        // This node's unowned slots of which peer is an owner, with their hashes: peer holds their contents
        // now.
        std::vector<std::pair<Slot, quint64>> unownedSlots;
        // False if keys were skipped. Then the round proves nothing about the slots that both nodes
        // replicate, and unownedSlots lacks the slots of the skipped keys.
        bool coversAllKeys = true;
        // The peer takes no writes. Then this node holds all that the peer held, but not the other way round.
        bool hasOnlyTaken = false;
    };
    AntiEntropy(Ports ports, std::function<void(const CompletedRound&)> roundCompleted);
    ~AntiEntropy();

    // Call once the store's slot summaries are known to be right. Before that, no hash trees are compared.
    void start();
    // Starts a round with this peer as soon as possible: it is reachable again, or the ring has changed.
    void compareSoon(NodeId peer);
    // Ends the running round, which can prove nothing any more, and compares with all peers soon.
    void ringChanged();
    // Starts rounds with all reachable peers, and compares `slot` key by key even if its hashes are equal.
    // Returns the number of peers.
    int requestComparison(std::optional<Slot> slot);
    void linkLost(NodeId peer);
    // cache: null, or valid until the next call. onTaken: called for each set that is taken from the cache,
    // in the moment in which the listing that confirms the set arrives.
    void useCache(SetCache* cache, std::function<void(const Key&, QByteArrayView set)> onTaken);

    // Requests of a peer's round.
    void handle(NodeId from, const wire::TreeRequest& request) { m_answers.answer(from, request, m_started); }
    void handle(NodeId from, const wire::SlotsRequest& request);
    void handle(NodeId from, const wire::SyncRequest& request) { m_answers.answer(from, request); }
    // Replies in this node's round.
    void handle(NodeId from, const wire::TreeReply& reply);
    void handle(NodeId from, const wire::SlotsReply& reply);
    void rehearse(StoreReader& reader, const wire::SlotsReply& reply) const; // see Preloader
    void handle(NodeId from, const wire::SyncReply& reply);

    const Counters& counters() const { return m_counters; }
    const PeerDifferences& peerDifferences() const { return m_differences; }
    bool isBusy() const { return m_round != nullptr || !m_urgent.empty(); }
    // The transfers in progress, by peer.
    std::vector<TransferView> transfers() const { return m_meter.view(m_ports.clock.now()); }

private:
    struct Round;
    struct Exchange;
    struct SetsToMerge;
    SetCache::State cacheState() const { return m_cache ? m_cache->state() : SetCache::State::Unused; }
    std::vector<NodeId> partners() const;
    std::optional<NodeId> nextPeer();
    void beginLater();
    void beginNext();
    // Sends requests until the window is full, or sets a timer for the next one. Ends the round if nothing is
    // left.
    void sendRequests();
    Duration timeToNextRequest();
    void rehearseNextRequest(StoreReader& reader) const;
    void loadAndSendNextRequest();
    void sendNextRequest();
    void requestTree();
    bool hasBeenEqual(Slot slot, quint64 theirHash) const;
    void lookAgainIfBusy();
    void requestSlots();
    bool holdsNothingAfter(const ObjectCursor& place) const;
    void requestSync();
    template <class Request>
    void sendRequest(const Request& request, Exchange exchange);
    void compareSlots(const Exchange& exchange, const wire::SlotsReply& theirs);
    // Queues the keys whose sets must be exchanged, and returns the sets that are at hand. Lowers `reached`
    // if the cache has more of them than can be merged at once.
    SetsToMerge sortDifferences(const std::vector<Difference>& found, ListedUpTo& reached);
    // Returns the cached set that equals the peer's; empty if there is none.
    QByteArray confirmedSet(const wire::SlotsReply::Item& theirs);
    // Queues the key, unless it failed recently and has not changed since.
    void queueForSync(const Difference& found);
    void requeueFrom(const std::vector<Key>& keys, size_t from);
    void skipKey(const Key& key);
    void countReceived(TransferView::Moved moved);
    // Merges the received sets. `asked`: when the request was sent, for the rest that follows.
    void mergeReceived(SetsToMerge sets, MonoTime asked);
    void endRound(bool completed);
    bool isCurrent(wire::RequestId round) const;
    // Removes and returns the request that this reply answers. Returns nullopt, and counts the reply as
    // dropped, if there is none.
    std::optional<Exchange> takeExchange(NodeId from, const wire::ReplyTo& to);
    void startRest(MonoTime asked);
    void startReplyTimeout(Duration rest);

    Ports m_ports;
    Preloader m_preloader{m_ports.store};
    std::function<void(const CompletedRound&)> m_roundCompleted;
    TransferMeter m_meter;
    AntiEntropyAnswers m_answers;
    Counters m_counters;
    PeerDifferences m_differences;
    bool m_started = false;
    SetCache* m_cache = nullptr;
    std::function<void(const Key&, QByteArrayView)> m_onTakenFromCache;
    std::unique_ptr<Round> m_round;
    std::deque<NodeId> m_urgent;
    std::map<NodeId, MonoTime> m_deferred; // peers that run a round with this node: not before this time
    std::optional<NodeId> m_lastRetried;   // the deferred peer that was tried again last
    std::map<NodeId, MonoTime> m_refused;  // a full disk has ended the last round: none before this time
    std::multimap<NodeId, Slot> m_requestedSlots; // to compare key by key in the next round with the peer
    // By peer: unowned slots that were copied to it. They are not copied again while the rings, the link and
    // the slot's hash stay the same. The peer's own hash may differ, because its copy may be newer.
    struct Delivered {
        quint64 ringDigest = 0;
        std::vector<std::pair<Slot, quint64>> slots; // with their hashes, ascending
    };
    std::map<NodeId, Delivered> m_delivered;
    NodeId m_lastPeer; // of the last round
    MonoTime m_restUntil{};
    // When the bandwidth limit allows the next request. Set when that request becomes due, and not moved
    // afterwards: answers to busy peers must not delay this node's own requests for ever.
    std::optional<MonoTime> m_bandwidthReadyAt;
    TimerId m_roundTimer; // starts the next round, or ends the current one if the peer does not answer
    TimerId m_restTimer;
};

} // namespace ringmaster
