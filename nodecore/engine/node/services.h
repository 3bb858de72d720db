// SPDX-License-Identifier: GPL-3.0-or-later
// The services that a node offers, as small interfaces. Code that answers clients depends only on those it
// needs, and can be tested without a node. services/ and node.cpp implement them.
//
// Call them on the node's thread. A callback may run before the call that received it returns.
#pragma once

#include "nodecore/engine/membership/rules/force.h"
#include "nodecore/engine/membership/table/cluster_settings.h"
#include "nodecore/engine/node/change_planner.h"
#include "nodecore/engine/node/node_config.h"
#include "nodecore/engine/node/node_view.h"
#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/request/range_request.h"
#include "nodecore/engine/ring/availability.h"
#include "nodecore/engine/ring/ring_view.h"
#include "nodecore/engine/version/context_token.h"

#include <span>

namespace ringmaster {

struct LocalValue {
    QByteArray set;       // encoded and verified; empty if the key is absent
    QByteArrayView value; // points into `set`
};

// Reads and writes keys. Each call runs its callback exactly once, by the deadline.
class KeyService {
public:
    virtual void get(GetRequest request, GetCallback done) = 0;
    // The short way for reads that this node's own copies answer. Returns the values of the first keys. It
    // ends before a key that needs another node, has a hint, or holds anything but one small
    // value that has not expired; use get() for that key.
    virtual std::vector<LocalValue> getLocally(std::span<const Key>, const RequestOptions&) { return {}; }
    virtual void put(PutRequest request, PutCallback done) = 0; // also deletes
    virtual void placement(const Key& key, PlacementCallback done) = 0;
    virtual void keys(const ListRequest& request, KeysCallback done) = 0;
    // Fails with Conflict if no index covers the keys.
    virtual void range(RangeRequest request, RangeCallback done) = 0;
    // Returns the secrets that seal context tokens. They are empty until this node has learned them from the
    // cluster; until then it answers no request for a key.
    virtual const ClusterSecrets& secrets() const = 0;
    TokenIssuer tokens() const { return {secrets()}; }
    // Returns the largest quorum that a request may ask for. During a change of N this is the larger N.
    virtual int mostReplicas() const = 0;
    virtual bool isStrict(const Key&) const { return false; }
    // For a conditional write that has lost a race; see request/key_turns.h.
    virtual void askForTurn(const Key&, const std::function<void()>& begin) { begin(); }
    virtual void endTurn(const Key&) {}

protected:
    ~KeyService() = default;
};

// This node's own data; no other node is asked. ownCopy(), ownObjects() and history() fail as
// refusalOfClients() says.
class OwnCopyService {
public:
    // Calls `then` when ownCopy() or history() will not wait for the disk.
    virtual void loadOwnCopy(const Key& key, std::function<void()> then) const = 0;
    virtual void loadHistory(const Key& key, std::function<void()> then) const = 0;
    // Empty if this node is no replica of the key. Damaged or Unavailable if the copy cannot be shown.
    [[nodiscard]] virtual Result<SiblingSet> ownCopy(const Key& key) const = 0;
    // Lists objects with a value that this node is a replica of, in a bounded range. So a page may be empty
    // and not the last.
    virtual void ownObjects(const ObjectCursor& from,
                            std::function<void(Result<OwnObjectsPage>)> done) const = 0;
    // Lists keys with siblings in a bounded range of this node's objects.
    virtual void conflicts(const ObjectCursor& from, int limit,
                           std::function<void(Result<PageOfConflicts>)> done) const = 0;
    [[nodiscard]] virtual Result<KeyHistory> history(const Key& key) const = 0;
    // Returns the number of live keys in each of `parts` equal parts of the ring, clockwise from position 0.
    // parts: 1 to slotCount.
    virtual std::vector<quint64> density(int parts) const = 0;

protected:
    ~OwnCopyService() = default;
};

// Traces of recent requests.
class TraceService {
public:
    // Returns the last requests that this node received or coordinated, the latest first.
    virtual std::vector<RequestTrace> traces(size_t most) const = 0;
    virtual std::optional<RequestTrace> trace(TraceId id) const = 0;
    // Somebody records the requests, so all are traced for the next few seconds, however many there are.
    virtual void followTraces() {}

protected:
    ~TraceService() = default;
};

// The identity of this node and the names of the members.
class NodeNames {
public:
    virtual const NodeConfig& config() const = 0;
    virtual NodeId id() const = 0;
    virtual QString nameOf(NodeId node) const = 0; // the id as text if the name is unknown

protected:
    ~NodeNames() = default;
};

// The cluster as this node sees it.
class ClusterSight : public NodeNames {
public:
    virtual const HashRing& ring() const = 0;
    virtual const RingView& rings() const = 0;
    // Returns the cluster's N, R and W, and the values that they are being changed to.
    virtual const ClusterSettings& settings() const = 0;
    virtual QByteArrayList indexedPrefixes() const { return {}; } // ascending; complete or not
    virtual NodeId settingsChanger() const = 0; // the member that makes this change and can cancel it
    virtual MembersView members() const = 0;
    // Returns the members that belong to the cluster, by name, as availabilityOf() and WhatIf take them.
    virtual std::vector<MemberReach> reach() const = 0;
    // Returns whether every key can be read and written now, as this node sees the cluster. Cached until the
    // ring or a member's reachability changes.
    virtual Availability availability() const = 0;
    // Returns why no member accepts this node; nothing if one does, or if all are merely unreachable.
    virtual std::optional<QString> refusedByMembers() const = 0;
    // Returns the state in this node's own record.
    virtual MemberState state() const = 0;
    // Returns why this node does not take over the tokens of --replace; empty if nothing prevents it.
    virtual QString waitsBecause() const = 0;
    // While the ring changes, each call examines all slots, so do not poll it often.
    virtual ChangeView change() const = 0;
    // Returns the data transfers to and from this node, by peer.
    virtual std::vector<TransferView> transfers() const = 0;

protected:
    ~ClusterSight() = default;
};

// Whether this node serves, and its statistics.
class NodeHealth : public ClusterSight {
public:
    // After its start a READY node waits up to this long for its links before it reports that it serves.
    static constexpr Duration startupBound = std::chrono::seconds(5);
    // Returns true if the node is READY, knows the cluster's secrets, can read its store, refuses no clients
    // and awaits no members.
    virtual bool isServing() const = 0;
    // Returns the members that this node still waits for after its start; empty once startupBound has passed.
    // These are the ring members without a link that not all peers consider down. If no quorum can be
    // reached, it is all ring members without a link. Until they are linked, data may exist only on them.
    virtual std::vector<NodeId> awaited() const = 0;
    // Returns why this node answers no clients, and what to do; nothing if it answers them. A node that no
    // member accepts acknowledges nothing. Neither does a node that has just started and has not met a member
    // yet, because members might refuse it.
    virtual std::optional<Error> refusalOfClients() const = 0;
    // Returns why this node acknowledges nothing although it is READY; see
    // membership/rules/acknowledge_lease.h.
    virtual std::optional<Error> whyNotToAcknowledge() const = 0;
    virtual StatsView stats() const = 0;
    // Pings every linked peer, to update the round trips in StatsView::links.
    virtual void measureLinks() = 0;

protected:
    ~NodeHealth() = default;
};

// Plans and makes changes of the ring. Each change returns when it is accepted, not when it is complete, and
// is durable before another member learns of it. Errors: Conflict, with the reason, if the node's state does
// not allow the change, or if the new ring would lack data, quorums or replicas (ChangeRisk::consequence) and
// force is No.
class RingChangeService {
public:
    // Reports the effects of a change without making it. Errors: Malformed, Conflict or Absent if the change
    // is impossible, DeadlinePassed if planning takes too long. See ChangePlanner::plan.
    virtual void plan(const std::vector<ChangeWish>& wishes, PlanCallback done) = 0;
    // Allowed in STANDBY and LEFT. Joins with these tokens, or chooses some if the list is empty. A node that
    // replaces a member joins under the conditions of remove(), and force applies to them.
    [[nodiscard]] virtual Result<void> join(std::vector<Slot> tokens, Force force = Force::No) = 0;
    // Allowed in READY, except for the last node of the ring. Copies its data to the other members, leaves
    // the ring, hands over the rest and its hints, and then becomes LEFT.
    [[nodiscard]] virtual Result<void> leave(Force force = Force::No) = 0;
    // Allowed in READY. Moves to these tokens.
    [[nodiscard]] virtual Result<void> move(std::vector<Slot> tokens) = 0;
    // Undoes a join, leave or move of this node, or a change of the cluster's settings that it began. A
    // removal of this node is undone by cancelRemoval() on another member.
    [[nodiscard]] virtual Result<void> cancel() = 0;
    // Changes the cluster's N, R and W. Allowed in READY. Takes effect at once if no data has to be compared,
    // otherwise as a change of the ring. A wish that names N chooses it, even if it stays the same.
    [[nodiscard]] virtual Result<void> changeSettings(const ReplicationWish& wish,
                                                      Force force = Force::No) = 0;
    // Needs every member. Moves no key.
    [[nodiscard]] virtual Result<void> switchRedisDatabases(bool isOn) = 0;
    // Removes another member that a majority of the ring's members cannot reach
    // (membership/rules/removal_majority.h). The others rebuild its data, then it becomes REMOVED. If it
    // returns before that, one of them cancels the removal; if it returns later, it gives back its data.
    // Force::Yes removes it without a majority, even if it holds the only copy of some data.
    [[nodiscard]] virtual Result<void> remove(NodeId member, Force force = Force::No) = 0;
    // Stops waiting for data that a REMOVED member may still give back. Returns Conflict if there is no such
    // member.
    [[nodiscard]] virtual Result<void> writeOff(NodeId member) = 0;
    // Cancels a removal that is not complete, so that the member keeps its place on the ring. Only a member
    // that the removal waits for can do this (membership/rules/removal_vetoes.h); any other returns Conflict.
    [[nodiscard]] virtual Result<void> cancelRemoval(NodeId member) = 0;

protected:
    ~RingChangeService() = default;
};

class StrictService {
public:
    // Calls done when the members use these prefixes, or with the reason why nothing was changed.
    virtual void changeStrictPrefixes(const StrictPrefixes& wanted,
                                      std::function<void(Result<void>)> done) = 0;

    // At least the number of each version that this node has voted for; 0 in a cluster without strict keys.
    virtual quint64 highestStrictVersion() const = 0;
    // This node will vote for no number up to this one. Calls done when that is durable.
    virtual void skipStrictVersions(quint64 upTo, std::function<void(Result<void>)> done) = 0;
    // Calls done when this node's replica has every strict write that the node has voted for, or a later one.
    // That is usually at once. After 7 s it fails, and names a key whose write is still only a vote.
    virtual void finishOpenVotes(std::function<void(Result<void>)> done) const = 0;

protected:
    ~StrictService() = default;
};

class IndexService {
public:
    // Both call done when this node has stored the change. The members then follow; see indexes().
    virtual void addIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) = 0;
    virtual void removeIndex(const QByteArray& prefix, std::function<void(Result<void>)> done) = 0;
    virtual std::vector<IndexView> indexes() const = 0;
    // Returns how many lost rows the scrubber has written again since the node started.
    virtual quint64 mendedIndexRows() const = 0;

protected:
    ~IndexService() = default;
};

// Starts repair on request.
class RepairService {
public:
    // Compares this node's data with every reachable member now, or one slot key by key if `slot` is given.
    // Returns the number of members. StatsView::repair shows when it is complete.
    virtual int repairNow(std::optional<Slot> slot) = 0;
    // Reads and verifies all data of this node now. StatsView::integrity shows when it is complete.
    virtual void scrubNow() = 0;

protected:
    ~RepairService() = default;
};

} // namespace ringmaster
