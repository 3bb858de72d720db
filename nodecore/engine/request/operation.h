// SPDX-License-Identifier: GPL-3.0-or-later
// What the coordinated operations (read, write, keys, placement) share.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/request/quorum_tally.h"
#include "nodecore/engine/request/request_trace.h"
#include "nodecore/engine/request/strict_share.h"
#include "nodecore/engine/ring/peer_directory.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

// The ports that an operation uses. All must outlive the operation.
struct OperationPorts {
    const Clock& clock;
    Transport& transport;
    Replica& replica;
    HintStore& hints;
    const PeerDirectory& peers;
    TraceLog& traces;
    StrictShare strict = {};

    void note(TraceId trace, TraceStep step) const { traces.step(trace, clock.now(), std::move(step)); }
    // Returns the nodes whose hints a listing needs, each once.
    std::vector<NodeId> nodesWithHints() const;
};

// When an operation began and when it must end. The Coordinator passes replies, lost links and the deadline
// to the operation; after answering its client the operation may continue with late replies until finished().
struct OperationTime {
    MonoTime began;
    MonoTime deadline;

    Duration since(const Clock& clock) const { return clock.now() - began; }
    // The time left, to send along with requests to replicas; at least 1 ms.
    wire::Budget budget(const Clock& clock) const { return budgetUntil(deadline, clock.now()); }
    static wire::Budget budgetUntil(MonoTime deadline, MonoTime now);
};

// Whether a reply is about this subject. Checked in addition to the request's id.
bool isAbout(const wire::ReplyTo& reply, quint64 subject);

// Hides what has expired. The earliest clock decides, so that one wrong clock hides nothing early. If no
// value has expired by this node's clock, the others do not matter, and the time left is counted on this
// node's clock.
SiblingSet shownByEarliestClock(SiblingSet merged, const Clock& own, std::optional<WallTime> earliestOther);

// "is unreachable", "refused: the disk is full"
QString describeMissing(MissingReason reason, const QString& detail = {});
// "2 of 3 replicas had to answer; 1 did (n1). n2 is unreachable."
QString describeQuorum(const QuorumReport& report, const PeerDirectory& peers);

// The slot's preference list, followed by its new replicas while the ring changes.
std::vector<NodeId> replicasOf(const RingView& rings, Slot slot);

// How many answers the request needs in each ring: its own quorum, at most the ring's number of replicas, or
// else the cluster's default. byDefault: &Replication::readQuorum or &Replication::writeQuorum.
QuorumTally::Needed answersNeeded(const RingView& rings, const RequestOptions& options,
                                  int Replication::*byDefault);
QuorumTally::Needed primariesNeeded(const RingView& rings, const RequestOptions& options);

// Adds the replicas to the tally as primaries, in this order, and marks unreachable ones as missing. For a
// node that the tally already has, only updates in which ring it counts.
void addPrimaries(QuorumTally& tally, const std::vector<NodeId>& replicas, Slot slot,
                  const PeerDirectory& peers);

// Adds one reachable fallback from the walk for each unreachable replica.
void addFallbacks(QuorumTally& tally, const std::vector<NodeId>& walk, const std::vector<NodeId>& replicas,
                  const PeerDirectory& peers);

// What a failed request has done to the key. The client is told.
enum class RequestEffect : quint8 { OnlyRead, NothingWritten, MayBeWritten };

// The tally's report with N and the coordinator filled in. The functions below build the error for the
// client.
QuorumReport completedReport(const QuorumTally& tally, int n, const PeerDirectory& peers);
RequestFailure quorumNotMet(const QuorumTally& tally, int n, const PeerDirectory& peers,
                            RequestEffect effect);
// The write's dot did not become durable here. After a failed sync nobody knows whether the disk has the
// write.
RequestFailure mintFailed(const Error& why, const QuorumTally& tally, int n, const PeerDirectory& peers);
// The read found no value, but fewer primaries answered than it takes to say that the key is absent.
RequestFailure absenceNotProven(const QuorumTally& tally, int n, const PeerDirectory& peers);
RequestFailure deadlinePassed(QuorumTally& tally, int n, const PeerDirectory& peers, RequestEffect effect);
// A listing has its quorum, but these nodes have not named their hints.
RequestFailure hintsUnheard(const std::vector<NodeId>& silent, QuorumReport report,
                            const PeerDirectory& peers);

// Returns true if the message was queued. Otherwise marks the node as missing.
bool sendOrMarkMissing(QuorumTally& tally, Transport& transport, NodeId to, const QByteArray& message);

// For requests that meet a change of the strict prefixes.
Error keyChangesItsKind();
QString describeFailed(Precondition precondition);
RequestFailure idempotencyIdReused();

} // namespace ringmaster
