// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of a Node, in the order of their construction, and how they are connected. Private to this
// folder.
#pragma once

#include "nodecore/engine/index/cluster_indexes.h"
#include "nodecore/engine/index/name_rounds.h"
#include "nodecore/engine/membership/membership.h"
#include "nodecore/engine/node/actor_succession.h"
#include "nodecore/engine/node/copy_collector.h"
#include "nodecore/engine/node/give_back.h"
#include "nodecore/engine/node/inbox.h"
#include "nodecore/engine/node/message_router.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/engine/node/readiness.h"
#include "nodecore/engine/node/request_watch.h"
#include "nodecore/engine/node/services/key_requests.h"
#include "nodecore/engine/node/start_state.h"
#include "nodecore/engine/node/stop_notices.h"
#include "nodecore/engine/node/subtotal_folder.h"
#include "nodecore/engine/node/watched_transport.h"
#include "nodecore/engine/repair/anti_entropy.h"
#include "nodecore/engine/repair/expirer.h"
#include "nodecore/engine/repair/hinted_handoff.h"
#include "nodecore/engine/repair/range_dropper.h"
#include "nodecore/engine/repair/reaping/tombstone_reaper.h"
#include "nodecore/engine/repair/record_healer.h"
#include "nodecore/engine/repair/scrubber.h"
#include "nodecore/engine/repair/tree_check.h"
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/request/replica_service.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/strict/strict_keys.h"

namespace ringmaster {

struct NodeParts {
    NodeParts(NodeConfig givenConfig, NodePorts givenPorts, StartState state, ActorId actor);
    Q_DISABLE_COPY_MOVE(NodeParts)

    // Returns the slot of each reserved key that the store holds. The counts of keys leave these out.
    std::vector<Slot> slotsOfReservedKeys() const;
    // The store's totals, with counts that leave out the users' record.
    SlotSummary totalsOfClients() const;

    NodeConfig config;
    NodePorts ports;
    Timers timers;
    ImmediateWorker immediateWorker;
    WatchedTransport transport;
    wire::RequestIds ids;
    MonoTime began;
    NodePublisher publisher{ports.log, ports.observer};
    RequestWatch watch{ports.clock, ports.random, publisher, config.tracesPerSecond, ids.process()};
    HintStore hints;
    VersionHistory history;
    TombstoneAges tombstoneAges{ports.store, ports.clock, config.reap.after};
    // Every object is written through it.
    IndexedStore indexedStore{tombstoneAges, [this] { return hasKindsOfWrite(ports.transport); }};
    Replica replica;
    ReapRounds rounds{ports.store};
    bool predatesSettings; // see StartState
    MemberDirectory peers{membership, strictKeys, ports.store};
    Membership membership;
    Readiness readiness{{membership, peers, ports.store}};
    ActorSuccession actors;
    LargeRequests largeReads; // for clients
    LargeRequests largeWrites;
    LargeRequests largeAnswers; // for peers
    Coordinator coordinator;
    ReplicaService replicaService;
    strict::StrictKeys strictKeys{strictPorts(),
                                  coordinator,
                                  {[this] { return peers.membersThatMayHold(); },
                                   [this] { return summariesAreSound && !dropper.isOvertaken(); }}};
    const IndexPorts indexPorts = makeIndexPorts();
    ClusterIndexes indexes{indexPorts};
    NameRounds names{indexPorts, indexes.builder()};
    KeyRequests requests{*this};
    StopNotices stops{{ports.clock, timers, transport, membership}, [this](NodeId peer) {
                          return coordinator.hasForwardedTo(peer) || strictKeys.hasForwardedTo(peer);
                      }};
    BandwidthLimit bandwidth; // for all data that repair moves
    SkippedKeys skipped;
    RangeDropper dropper;
    AntiEntropy antiEntropy;
    HintedHandoff handoff;
    TombstoneReaper reaper;
    Expirer expirer;
    TreeCheck treeCheck;
    ChangePlanner planner;
    CopyCollector copies{coordinator, peers, hints, config.partitioner};
    RecordHealer healer;
    Scrubber scrubber;
    GiveBack giveBack;
    SubtotalFolder folder{{timers, ports.store, coordinator, [this] { return peers.membersThatMayHold(); }},
                          config.reap};
    Preloader preloader{ports.store};
    KeyGate gate{{ports.clock, timers, ports.store}, std::bind_front(&KeyRequests::rehearse, &requests)};
    MessageRouter messages{*this};
    Inbox inbox{ports.store,
                {std::bind_front(&MessageRouter::rehearse, &messages),
                 std::bind_front(&MessageRouter::dispatch, &messages)}};
    bool summariesAreSound = false; // TreeCheck has finished

private:
    void connectReplica(ActorId actor);
    Membership::Events membershipEvents();
    strict::Ports strictPorts();
    IndexPorts makeIndexPorts();
    Scrubber::Ports scrubberPorts();
    Pacing pacing() const;
    Expirer::Delete expiryDelete();
    // Returns the size of this node's copy of the key in bytes, 0 if the node is no replica of it.
    qsizetype sizeOf(const Key& key) const;
    void warnOfOtherPrefixes();
    void warnOfSkipped(const Key& key, const QString& why);
    void afterComparison(const AntiEntropy::CompletedRound& compared);
    void hintsReturned(NodeId owner, const std::vector<HintStore::Hint>& returned);

    bool m_hasComparedPrefixes = false;
};

} // namespace ringmaster
