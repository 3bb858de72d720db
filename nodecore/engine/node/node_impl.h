// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of a Node and how they are connected. Private to this room.
#pragma once

#include "nodecore/engine/index/cluster_indexes.h"
#include "nodecore/engine/index/name_rounds.h"
#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/membership/records/own_quorums.h"
#include "nodecore/engine/node/actor_succession.h"
#include "nodecore/engine/node/early_requests.h"
#include "nodecore/engine/node/give_back.h"
#include "nodecore/engine/node/inbox.h"
#include "nodecore/engine/node/inspection/hot_spots.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/engine/node/object_listing.h"
#include "nodecore/engine/node/request_meter.h"
#include "nodecore/engine/node/request_reads.h"
#include "nodecore/engine/node/stop_notices.h"
#include "nodecore/engine/node/subtotal_folder.h"
#include "nodecore/engine/repair/anti_entropy.h"
#include "nodecore/engine/repair/expirer.h"
#include "nodecore/engine/repair/hinted_handoff.h"
#include "nodecore/engine/repair/range_dropper.h"
#include "nodecore/engine/repair/reaping/tombstone_reaper.h"
#include "nodecore/engine/repair/record_healer.h"
#include "nodecore/engine/repair/scrubber.h"
#include "nodecore/engine/repair/tree_check.h"
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/request/key_turns.h"
#include "nodecore/engine/request/lateness.h"
#include "nodecore/engine/request/replica_service.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/strict/strict_keys.h"

namespace ringmaster {

// Calls `sent` for each queued message, so that the node can notice peers that do not answer. Sends nothing
// to a peer for which `isAccepted` returns false.
class WatchedTransport final : public Transport {
public:
    WatchedTransport(Transport& under, std::function<bool(NodeId)> isAccepted,
                     std::function<void(NodeId)> sent)
        : m_under(under)
        , m_isAccepted(std::move(isAccepted))
        , m_sent(std::move(sent))
    {}

    SendResult send(NodeId to, const QByteArray& message) override
    {
        const SendResult result = m_isAccepted(to) ? m_under.send(to, message) : SendResult::NoLink;
        if (result == SendResult::Queued)
            m_sent(to);
        return result;
    }
    LinkTerms termsWith(NodeId to) const override { return m_under.termsWith(to); }
    std::optional<quint16> versionInUse() const override { return m_under.versionInUse(); }
    qint64 queuedBytes(NodeId to) const override { return m_under.queuedBytes(to); }
    void setPeers(const QList<QString>& addresses) override { m_under.setPeers(addresses); }

private:
    Transport& m_under;
    std::function<bool(NodeId)> m_isAccepted;
    std::function<void(NodeId)> m_sent;
};

// Returns the N, R and W that the node was started with.
ReplicationWish wishOf(const NodeConfig& config);
// Returns true if the node, unless it knows a ring, founds a cluster after NodeConfig::foundsAfter.
bool delaysFounding(const NodeConfig& config);

class Node::Impl final : public PeerDirectory {
public:
    Impl(NodeConfig config, NodePorts ports, Remembered remembered, ActorId actor, quint32 generation);

    NodeId self() const override { return m_membership.self(); }
    const RingView& rings() const override { return m_membership.rings(); }
    bool isReachable(NodeId node) const override { return m_membership.isReachable(node); }
    bool isStopping(NodeId node) const override { return m_membership.isStopping(node); }
    QString nameOf(NodeId node) const override { return m_membership.nameOf(node); }
    ActorId actorOf(NodeId node) const override;
    QStringView zoneOf(NodeId node) const override;
    bool takesValues(NodeId node) const override;
    bool takesHints(NodeId node) const override { return m_membership.vitalsOf(node).takesHints; }
    bool isUnfilled(NodeId node) const override;
    int leastQuorum(int Replication::*quorum) const override { return m_ownQuorums->atLeast(quorum); }
    std::optional<Error> whyNotToAcknowledge() const override { return m_membership.whyNotToAcknowledge(); }
    bool isOrdinary(QByteArrayView key) const override { return m_membership.settings().isOrdinary(key); }
    bool needsUnownedSlots() const override;

    // Let a write wait while another node has the turn on its key. Forwarded requests may also wait as
    // EarlyRequests.
    void putInTurn(PutRequest&& request, PutCallback&& done);
    void handleInTurn(NodeId from, wire::ForwardRequest&& request);
    void handleInTurn(NodeId from, wire::LeadRequest&& request);
    // Waits until the key is in memory, and calls get().
    void loadAndGet(GetRequest request, GetCallback done);
    // Pass a request to the Coordinator or to StrictKeys.
    void get(GetRequest&& request, GetCallback&& done);
    void put(PutRequest&& request, PutCallback&& done);

    // The store's totals, with counts that leave out the users' record.
    SlotSummary totalsOfClients() const;
    IntegrityView integrityView() const;
    std::vector<LinkView> linksView() const;
    bool dispatch(NodeId from, wire::Message&& message);
    // Returns the size of this node's copy of the key in bytes, 0 if the node is no replica of it.
    qsizetype sizeOf(const Key& key) const;
    // Returns true if enough ring members are reachable for the default quorums, or all members of a smaller
    // ring.
    bool reachesQuorum() const;
    // Begins the request's trace, and wraps its callback so that the answer is counted, timed and published.
    template <class Request, class Response>
    std::function<void(RequestResult<Response>)> metered(RequestTrace::Kind kind, Request& request,
                                                         std::function<void(RequestResult<Response>)> done);

    // Sends the event to the log and to the observer.
    void publish(const NodeEvent& event) const;

    // Refuses a request before any work if this node must not acknowledge. Returns true if refused.
    template <class Response>
    bool refusedAsUnleased(const std::function<void(RequestResult<Response>)>& done) const;
    // Replaces the result by an error if this node must not acknowledge any more.
    template <class Response>
    void checkLease(RequestResult<Response>& result, RequestTrace::Kind kind) const;

    NodeConfig m_config;
    NodePorts m_ports;
    Timers m_timers;
    ImmediateWorker m_immediateWorker;
    WatchedTransport m_transport;
    RequestMeter m_meter;
    wire::RequestIds m_ids;
    MonoTime m_began;
    HotSpotCounter m_hotSpots{m_began};
    TraceLog m_traces;
    TraceBudget m_traceBudget{m_traces, m_ports.clock, m_config.tracesPerSecond, m_ids.process()};
    HintStore m_hints;
    VersionHistory m_history;
    TombstoneAges m_tombstoneAges{m_ports.store, m_ports.clock, m_config.reap.after};
    IndexedStore m_indexedStore{m_tombstoneAges}; // every object is written through it
    Replica m_replica;
    ReapRounds m_rounds{m_ports.store};
    Membership m_membership;
    std::optional<OwnQuorums> m_ownQuorums; // set by Node::create()
    ActorSuccession m_actors;
    LargeRequests m_largeReads; // for clients
    LargeRequests m_largeWrites;
    LargeRequests m_largeAnswers; // for peers
    Coordinator m_coordinator;
    ReplicaService m_service;
    strict::StrictKeys m_strict{strictPorts(),
                                {[this] { return membersThatMayHold(); },
                                 [this] { return m_summariesAreSound && !m_dropper.isOvertaken(); }}};
    const IndexPorts m_indexPorts = indexPorts();
    ClusterIndexes m_indexes{m_indexPorts};
    NameRounds m_names{m_indexPorts, m_indexes.builder()};
    KeyTurns m_turns{{m_ports.clock, m_timers, m_ports.transport, *this}};
    EarlyRequests m_early{{m_ports.clock, m_timers, *this, m_replica}};
    StopNotices m_stops{{m_ports.clock, m_timers, m_transport, m_membership}, [this](NodeId peer) {
                            return m_coordinator.hasForwardedTo(peer) || m_strict.hasForwardedTo(peer);
                        }};
    bool m_hasComparedPrefixes = false;
    Lateness m_lateness;
    quint64 m_overdueRequests = 0;
    BandwidthLimit m_bandwidth; // for all data that repair moves
    SkippedKeys m_skipped;
    RangeDropper m_dropper;
    AntiEntropy m_antiEntropy;
    HintedHandoff m_handoff;
    TombstoneReaper m_reaper;
    Expirer m_expirer;
    TreeCheck m_treeCheck;
    ChangePlanner m_planner;
    RecordHealer m_healer;
    Scrubber m_scrubber;
    GiveBack m_giveBack;
    SubtotalFolder m_folder{{m_timers, m_ports.store, m_coordinator, [this] { return membersThatMayHold(); }},
                            m_config.reap};
    Preloader m_preloader{m_ports.store};
    RequestReads m_reads{.replica = m_replica,
                         .hints = m_hints,
                         .peers = *this,
                         .antiEntropy = m_antiEntropy,
                         .strictKeys = m_strict};
    KeyGate m_gate{{m_ports.clock, m_timers, m_ports.store}, m_reads};
    Inbox m_inbox{m_ports.store, {m_reads, std::bind_front(&Impl::dispatch, this)}};
    bool m_summariesAreSound = false; // TreeCheck has finished
    bool m_isStarting = true;         // startupBound has not passed since the start
    mutable bool m_hasServed = false; // isServing() has returned true, so the node awaits nobody any more
    struct KnownAvailability {
        // The inputs of `availability`; `rings` is their digest, quorums included.
        quint64 rings = 0;
        std::vector<MemberReach> members;

        Availability availability;
    };
    mutable std::optional<KnownAvailability> m_availability;

    void endStartup();
    void foundLater();

private:
    Membership::Events membershipEvents();
    strict::Ports strictPorts();
    IndexPorts indexPorts();
    Scrubber::Ports scrubberPorts();
    void beforeOverwrite(const Key& key);
    void warnOfOtherPrefixes();
    std::vector<bool> areInFlight(const std::vector<Key>& keys);
    // Counts and refuses a request whose deadline has passed.
    template <class Request>
    bool refusedAsOverdue(NodeId from, const Request& request);
    void foundAt(MonoTime when);
    Pacing pacing() const;
    Expirer::Delete expiryDelete();
    void skipped(const Key& key, const QString& why);
    void afterComparison(const AntiEntropy::CompletedRound& compared);
    // Returns, in ascending order, all members that may hold data: those in the table or linked with this
    // node, except LEFT members and removed members that may not give back data.
    std::vector<NodeId> membersThatMayHold() const;
    // Reports each set in the message to the reaper before the message is handled.
    void guardAgainst(const wire::Message& message);
    void askOthers(const Key& key, RecordHealer::Whom whom,
                   std::function<void(RecordHealer::Answers)> answer);
    // known: what is known already; the replicas' copies are added.
    void askReplicas(const Key& key, RecordHealer::Answers known,
                     std::function<void(RecordHealer::Answers)> answer);
    void watchIntegrity();
    void hintsReturned(NodeId owner, const std::vector<HintStore::Hint>& hints);
};

} // namespace ringmaster
