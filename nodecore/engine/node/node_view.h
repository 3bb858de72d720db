// SPDX-License-Identifier: GPL-3.0-or-later
// Snapshots of a node for its users: plain values, no pointers into the node.
#pragma once

#include "nodecore/base/duration_histogram.h"
#include "nodecore/base/key.h"
#include "nodecore/engine/membership/swim/message.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/repair/backlog.h"
#include "nodecore/engine/repair/peer_differences.h"
#include "nodecore/engine/repair/scrubber.h"
#include "nodecore/engine/repair/transfer_meter.h"
#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/request/request_trace.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/engine/wire/request_id.h"
#include "nodecore/engine/wire/store_condition.h"

#include <QList>
#include <QString>

#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

// A member as this node sees it.
struct MemberView {
    Member member;
    SwimState observed = SwimState::Alive; // each observer has its own failure detection
    bool reachable = false;                // over its link, now
    Duration unreachableFor{0};
    int primarySlots = 0;
    int replicaSlots = 0;
    quint64 keys = 0; // live keys held, as last reported by the member
    double requestsPerSecond = 0;
    bool takesWrites = true; // as last reported by the member: its store is neither read-only nor failed
    bool takesHints = true;  // as last reported by the member: it is below its limit for hints
    bool isAwaited = false;  // see NodeHealth::awaited()
    std::optional<StoreCondition> condition = {}; // nothing while it is unreachable, or has not said it
    // Known only of this node itself; see ActorHistory.
    std::vector<ActorId> formerActors = {};
    quint64 forgottenActors = 0;
    bool isVoter = true; // false: it gives no votes on strict keys, because it may have lost some
};

struct MembersView {
    NodeId self;
    std::vector<MemberView> members; // sorted by name
    QString ringDigest;
    QString clusterId = {};     // empty until the node belongs to a cluster
    bool isMovingVotes = false; // strict keys still need majorities of an earlier ring too
};

// The current change of the ring, as this node sees it.
struct ChangeView {
    bool isChanging = false;
    QString digest;     // of the current ring
    QString nextDigest; // of the next ring; equal to `digest` if nothing changes
    // All reachable members see the same two rings. Data counts as copied only while this holds.
    bool allAgree = false;
    // For this node: the slots that it receives, the objects that it already holds in them, and whether it
    // has received everything.
    int incomingSlots = 0;
    quint64 incomingObjects = 0;
    bool hasCaughtUp = true;
};

struct LatencyView {
    Duration p50{0};
    Duration p99{0};
};

// Work of repair since the node started.
struct RepairView {
    quint64 rounds = 0;
    quint64 objectsGiven = 0;
    quint64 objectsTaken = 0;
    quint64 divergentSlots = 0; // found in the last round
    quint64 readRepairs = 0;    // replicas that a read found outdated and updated
    quint64 hintsDelivered = 0; // to their owners
    bool busy = false;          // a round is running or requested
    quint64 skippedCount = 0;   // keys that could not be merged; see repair/skipped_keys.h
    std::vector<Key> skipped;   // the first of them, at most mostSkippedNamed
    static constexpr size_t mostSkippedNamed = 10;
};

// Hints kept for one member.
struct HintsView {
    NodeId owner;
    quint64 hints = 0;
    quint64 bytes = 0;
    bool reachable = false;
};

// The link with another member.
struct LinkView {
    NodeId peer;
    bool reachable = false;
    // The last measurement; see membership/reach/link_record.h.
    Duration roundTrip{0};
    Duration roundTripAge{0};
    quint64 measurements = 0; // since the node started; if 0, the two values above are meaningless
    QString problem;          // the latest one; empty if there was none since the node started
    Duration problemAge{0};
    std::optional<ComparisonView> comparison; // of both nodes' data, by this node; nothing before the first
};

// Tombstones that wait to be reaped; see repair/reaping/README.md.
struct ReaperView {
    bool enabled = false;
    quint64 tombstones = 0; // objects on this node without a value
    quint64 waiting = 0;    // of those that this node checks: too young, or not agreed on yet
    quint64 reaped = 0;     // on this node, since it started
    QString waitsFor;       // why the last check reaped nothing; empty if nothing prevents it
    Backlog backlog = {};   // those of `waiting` that are old enough
};

// The deletion of values whose TTL is over; see repair/expiry.md.
struct ExpiryView {
    quint64 deleted = 0;  // values, by this node since it started
    QString waitsFor;     // why due values of this node cannot be deleted; empty if nothing prevents it
    Backlog backlog = {}; // of the keys that this node leads
};

// Keys with many siblings, which are usually written without being read.
struct SiblingsView {
    quint64 warnAbove = 0;
    quint64 keysAbove = 0; // writes and merges that exceeded the limit since the node started
    quint64 most = 0;      // largest number of siblings of one key since then
};

// Results of checksum verification.
struct IntegrityView {
    IntegrityLog::Counters counters;
    quint64 damagedNow = 0;       // records that are not repaired yet
    std::vector<Key> damagedKeys; // some of them
    Scrubber::Progress scrub;
};

struct Conflict {
    Key key;
    quint64 siblings = 0;
};
// Keys with siblings in a bounded range of this node's objects.
struct PageOfConflicts {
    std::vector<Conflict> conflicts;
    // Where to continue; nothing after the last page. A page may be empty without being the last.
    std::optional<ObjectCursor> next;
};

// A key's versions on one node. siblings: those of the node's own copy that one answer
// holds (see read_view.h).
struct KeyHistory {
    std::vector<Sibling> siblings;
    std::vector<PastVersion> superseded; // the latest first
    bool hasRoom = true; // false: the disk is nearly full, so the node keeps no history for now
};

struct OwnObject {
    Key key;
    Result<SiblingSet> siblings; // Damaged or Unavailable: the copy cannot be shown
};
struct OwnObjectsPage {
    std::vector<OwnObject> objects;
    std::optional<ObjectCursor> next; // nullopt: this is the last page
};

// Whether this node's store is complete; see membership/changes/disk_refill.h.
struct RefillView {
    StoreCondition condition = StoreCondition::Complete;
    quint32 lostSlots = 0; // in which acknowledged writes may be lost; 0 once an operator has accepted that
    bool awaitsAcceptance = false; // all replicas of some slots are empty
};

struct StatsView {
    Duration uptime{0};
    quint64 gets = 0;
    quint64 puts = 0;
    quint64 deletes = 0;
    quint64 failed = 0;
    std::map<ErrorCode, quint64> failures; // the same by their reason
    double requestsPerSecond = 0;
    LatencyView getLatency;
    LatencyView putLatency;
    LatencyHistogram allGets; // that succeeded since the start, without ageing
    LatencyHistogram allPuts; // the same for writes and deletes
    SlotSummary totals;
    StoreHealth storage;
    RefillView refill;
    int connectedPeers = 0;
    RepairView repair;
    quint64 hints = 0;                // kept for others
    std::vector<HintsView> hintsOwed; // per owner, by name
    std::vector<LinkView> links;      // with all other members
    ReaperView reaper;
    ExpiryView expiry;
    SiblingsView siblings;
    wire::DroppedReplies droppedReplies; // replies of peers; see wire/request_id.h
    quint64 overdueRequests = 0;         // requests of peers, refused because their deadline had passed
    qint64 largeRequestBytes = 0;        // of running client requests; see request/large_requests.h
    quint64 largeRequestsWaiting = 0;
    IntegrityView integrity;
};

} // namespace ringmaster
