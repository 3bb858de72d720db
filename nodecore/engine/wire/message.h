// SPDX-License-Identifier: GPL-3.0-or-later
// The messages between nodes after the handshake (hello.h): one type byte, then the fields
// (message_layouts.h).
//
// Requests carry an id of the sender (request_id.h) and their remaining time. A reply names its request:
// replyTo(request). This layer repeats nothing. Sibling sets are sent encoded, so equal replies can be
// recognised without decoding them.
#pragma once

#include "nodecore/base/env/datagrams.h"
#include "nodecore/base/key.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/cluster_secrets.h"
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/wire/budget.h"
#include "nodecore/engine/wire/index_messages.h"
#include "nodecore/engine/wire/request_id.h"
#include "nodecore/engine/wire/store_condition.h"
#include "nodecore/engine/wire/strict_messages.h"
#include "nodecore/engine/wire/trace_step.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <variant>
#include <vector>

namespace ringmaster::wire {

// Limits for messages from peers. Client requests are checked against the same constants
// (node/request_bounds.h), so a node never sends more than its peers accept.
inline constexpr qsizetype maxSetBytes = 70 * 1024 * 1024;
inline constexpr qsizetype maxErrorBytes = 4096;
inline constexpr qsizetype maxIdempotencyIdBytes = 64;
inline constexpr qsizetype maxPrefixBytes = Key::maxBytes;
inline constexpr quint64 maxKeysInPage = 1000;
inline constexpr qsizetype maxProbeBytes = Datagrams::maxBytes;
inline constexpr quint64 maxMembers = 4096;
// The maximum number of tokens, and as many in the target.
inline constexpr qsizetype maxMemberBytes = 24 * 1024;
inline constexpr qsizetype maxSettingsBytes = 40 * 1024;
inline constexpr quint64 maxTreeNodes = 256;
inline constexpr quint64 maxSlotsAsked = 1024;
inline constexpr quint64 maxSlotItems = 4096;
inline constexpr quint64 maxSyncItems = 4096;
inline constexpr quint64 maxTraceSteps = 256;
inline constexpr quint64 maxReplacedDots = 1024;
inline constexpr quint64 maxReapItems = 1024;
inline constexpr quint64 maxExpiryItems = 1024;
inline constexpr quint64 maxCountedRanges = 65'536;
inline constexpr quint64 maxBatchItems = 256;
inline constexpr quint64 maxHintsReturned = 4096;

// "What do you hold for this key?"
struct ReadRequest {
    RequestId id;
    Budget budget;
    Key key;
    bool standsIn = false; // the receiver is asked in place of an unreachable replica
    // A replica that is being refilled answers even if it has no value.
    bool needsNoProof = false;
    // checksumOf() the sender's own copy; see request/own_copy.h.
    std::optional<quint64> digest = {};
    friend bool operator==(const ReadRequest&, const ReadRequest&) = default;
};
struct ReadReply {
    ReplyTo to;
    std::optional<Error> error;
    QByteArray set; // an encoded SiblingSet; empty: nothing held
    // The sender's wall clock, if SiblingSet::hasExpiry().
    std::optional<WallTime> clock = {};
    bool hasDigest = false; // the sender's set has the request's digest, and is left out
    friend bool operator==(const ReadReply&, const ReadReply&) = default;
};

// "Merge this into your data." The reply follows the commit. Without an id there is no reply.
struct WriteRequest {
    RequestId id;
    Budget budget;
    Key key;
    QByteArray set;                // or, for a primary, a delta
    std::optional<NodeId> hintFor; // the receiver keeps a hint for this primary
    // Of the client's request; the node that keeps the hint reports its delivery.
    TraceId trace = {};
    friend bool operator==(const WriteRequest&, const WriteRequest&) = default;
};
struct WriteReply {
    ReplyTo to;
    // Unavailable: in the receiver's ring it is no replica of the key. PreconditionFailed: the delta does not
    // fit its copy, and it needs the whole set.
    std::optional<Error> error;
    friend bool operator==(const WriteReply&, const WriteReply&) = default;
};

// What the node that forwards a write knows about the writes that the coordinator may have missed.
struct ForwarderView {
    bool distrustsCoordinator = false;
    // The coordinator's disk is full. Unless it remembers the idempotency id, it refuses the write, which
    // then goes to a primary with room.
    bool asksOnlyForRepeat = false;
    std::optional<quint64> clockDigest = {}; // of its own copy, if it is a complete primary
    bool needsNoValue = false;               // see PutRequest
    friend bool operator==(const ForwarderView&, const ForwarderView&) = default;
};

// "Coordinate this write; you are a replica of the key." Never repeated.
struct ForwardRequest {
    RequestId id;
    Budget budget;
    Key key;
    SiblingSet::Content content;
    VersionVector context;
    quint8 quorum = 0; // 0: the cluster's default, as the coordinator knows it
    quint8 primaryQuorum = 0;
    bool sloppy = true;
    TraceId trace = {};
    bool wantsSteps = false;       // return the trace's steps with the reply
    QByteArray idempotencyId = {}; // chosen by the client; may be empty
    // See Edit.
    Precondition precondition = Precondition::None;
    std::vector<Dot> replaces = {};
    bool replacesAll = false;
    Ttl ttl = noTtl;
    // See PutRequest.
    std::optional<WallTime> contextExpiry = {};
    bool wantsOwnContext = false;
    QByteArray contentType = {};
    std::optional<WallTime> endsAt = {};
    bool isUpdate = false;
    ForwarderView forwarder = {}; // only with isEdit()
    // See PutRequest. These six need firstVersionWithKindsOfWrite.
    std::optional<Dot> renews = {};
    std::optional<Stamp> seenRenewal = {};
    bool needsMajority = false;
    bool keepsExpiry = false; // only with needsMajority
    bool followsRead = false;
    Stamp began = 0; // of an overwrite or a renewal; see RequestOptions::beganAt
    // Not sent: the receiver's estimates, on its own clock.
    std::optional<MonoTime> sentAt = {};
    std::optional<MonoTime> beganAt = {};
    bool namesKindOfWrite() const
    {
        return renews || seenRenewal || needsMajority || followsRead || began != 0;
    }
    bool isEdit() const
    {
        return precondition != Precondition::None || !replaces.empty() || replacesAll || ttl != noTtl ||
               contextExpiry || wantsOwnContext || !contentType.isEmpty() || namesKindOfWrite();
    }
    friend bool operator==(const ForwardRequest&, const ForwardRequest&) = default;
};
// The outcome for one replica, as the coordinator saw it. Corresponds to QuorumReport, with types of this
// floor.
struct ReplicaOutcome {
    NodeId node;
    quint8 role = 0;
    std::optional<quint8> missing; // a MissingReason; nothing: it answered
    quint64 afterUs = 0;
    QString detail;
    friend bool operator==(const ReplicaOutcome&, const ReplicaOutcome&) = default;
};
struct ForwardReply {
    ReplyTo to;
    std::optional<Error> error;
    bool mayExist = false;
    Dot dot;
    QByteArray set; // the key's set after the write; with PreconditionFailed: the unchanged set
    quint8 n = 0;
    quint8 needed = 0;
    NodeId coordinator;
    std::vector<ReplicaOutcome> replicas;
    std::vector<TraceStep> steps = {};    // if requested
    std::optional<WallTime> shownAt = {}; // SiblingSet::shownAt() of the set
    friend bool operator==(const ForwardReply&, const ForwardReply&) = default;
};

// "Which live keys do you hold from here to the end of slot `last`?"
struct KeysRequest {
    RequestId id;
    Budget budget;
    // List the receiver's hints instead; sent to every node, whether it is a replica or not.
    bool ofHints = false;
    Slot slot;
    std::optional<Key> after;
    Slot last;
    QByteArray prefix;
    quint16 limit = 0;
    friend bool operator==(const KeysRequest&, const KeysRequest&) = default;
};
struct KeysReply {
    struct Item {
        Slot slot;
        Key key;
        friend bool operator==(const Item&, const Item&) = default;
    };
    ReplyTo to;
    std::optional<Error> error;
    std::vector<Item> items; // sorted by (slot, key)
    bool more = false;       // the scan stopped at nextSlot, nextAfter:
    Slot nextSlot;
    std::optional<Key> nextAfter;
    friend bool operator==(const KeysReply&, const KeysReply&) = default;
};

// A datagram of failure detection (swim/message.h) sent over the link, in case datagrams are lost. Not
// interpreted on this floor.
struct Probe {
    QByteArray datagram;
    friend bool operator==(const Probe&, const Probe&) = default;
};

// The sender's view of the ring. Sent on a new link, after every change of it, and on request.
struct RingState {
    static constexpr quint64 maxAbsent = 4096;
    struct Absence {
        NodeId member;
        // How long the sender has seen the member down without interruption; 0: the member is merely
        // unreachable.
        quint32 seconds = 0;
        bool agrees = false; // a vote for its removal by --auto-remove-after; only in answers
        friend bool operator==(const Absence&, const Absence&) = default;
    };

    struct OwnStore {
        StoreCondition condition = StoreCondition::Complete;
        quint64 votedRound = 0; // see storage/reap_rounds.h
        quint64 reapedRound = 0;
        friend bool operator==(const OwnStore&, const OwnStore&) = default;
    };

    quint64 membersDigest = 0; // equal for equal member tables
    quint64 change = 0;        // the ring change that the sender sees; see ring_change.h
    quint64 caughtUp = 0;      // the change for which the sender has all its data
    bool wantsReply = false;
    quint64 asked = 0;           // the sender's clock, repeated in the answer; 0: no answer is wanted
    quint64 answers = 0;         // value of `asked` in the question that this message answers; 0: no answer
    bool grantsLease = false;    // for the node that asked; see membership/rules/acknowledge_lease.h
    quint32 removeAfterMs = 0;   // length of absence after which the sender expects to be removed; 0: never
    std::vector<Absence> absent; // members that the sender cannot reach
    std::optional<OwnStore> store = {};
    friend bool operator==(const RingState&, const RingState&) = default;
};

// The sender's complete member table as encoded records (members/member.h), the cluster's secrets that it
// knows (version/cluster_secrets.h), and the cluster's settings (members/cluster_settings.h), empty if
// unknown. Records and settings are not interpreted on this floor.
struct Members {
    std::vector<QByteArray> records;
    std::vector<QByteArray> secrets = {};
    QByteArray settings = {};
    quint32 redisDatabases = 0; // see DatabaseSwitch
    quint8 replicaChoice = 0;   // see ReplicaChoice; needs firstVersionWithReplicaChoice
    friend bool operator==(const Members&, const Members&) = default;
};

// "What are the hashes below these tree nodes, for the slots that we both replicate?" Both must see the same
// ring.
struct TreeRequest {
    RequestId id;
    QByteArray ringDigest;
    quint8 level = 0;             // of the tree nodes, 0 to 3
    std::vector<quint16> indices; // of the tree nodes
    friend bool operator==(const TreeRequest&, const TreeRequest&) = default;
};
struct TreeReply {
    ReplyTo to;
    bool sameRing = false;       // if false, there are no hashes
    std::vector<quint64> hashes; // of the children, 16 per requested index
    friend bool operator==(const TreeReply&, const TreeReply&) = default;
};

// "What do you hold in these slots?"
struct SlotsRequest {
    struct Item {
        Slot slot;
        bool wantsObjects = false;     // the sender's slot is empty, so the reply should include the sets
        std::optional<Key> after = {}; // list only later keys; nothing: the whole slot
        friend bool operator==(const Item&, const Item&) = default;
    };
    RequestId id;
    // Number of objects that the sender held in the shared slots when its round began.
    quint64 held = 0;
    quint32 slotsLeft = 0;   // number of slots that it will request later
    quint16 enoughItems = 0; // limit for one reply
    std::vector<Item> slots; // ascending, each once
    friend bool operator==(const SlotsRequest&, const SlotsRequest&) = default;
};
// The reply has a limited number of items and bytes; only the last set may exceed it. Request the rest again.
struct SlotsReply {
    struct Item {
        Slot slot;
        Key key;
        quint64 hash = 0;    // see recordHash
        QByteArray set = {}; // empty unless it was requested and fits into the reply
        friend bool operator==(const Item&, const Item&) = default;
    };
    ReplyTo to;
    std::optional<Error> error;
    // Number of requested slots, from the first on, that are listed completely; the next one is listed up to
    // the key upTo. 0 without upTo: try again later, because the sender is running a round with the receiver
    // itself.
    quint16 complete = 0;
    std::optional<Key> upTo;
    std::vector<Item> items; // sorted by (slot, key)
    friend bool operator==(const SlotsReply&, const SlotsReply&) = default;
};

// "Merge these sets, and send me yours." The reply follows the commit.
struct SyncRequest {
    struct Item {
        Key key;
        QByteArray set; // empty: the sender holds nothing for the key
        friend bool operator==(const Item&, const Item&) = default;
    };
    RequestId id;
    std::vector<Item> items; // each key once
    friend bool operator==(const SyncRequest&, const SyncRequest&) = default;
};
// The reply has a limited size; only the last set may exceed it. Request the rest again.
struct SyncReply {
    ReplyTo to;
    std::optional<Error> error;
    // Number of requested items, from the first on, that were merged and answered.
    quint16 complete = 0;
    std::vector<quint16> skipped; // indices of those that could not be merged, ascending
    // Sets that differ from the received ones; empty if the sender's copy is damaged.
    std::vector<SyncRequest::Item> items;
    friend bool operator==(const SyncReply&, const SyncReply&) = default;
};

// "Here are your hints." The reply follows the commit.
struct HandoffRequest {
    RequestId id;
    std::vector<SyncRequest::Item> items; // each key once
    friend bool operator==(const HandoffRequest&, const HandoffRequest&) = default;
};
struct HandoffReply {
    ReplyTo to;
    std::optional<Error> error;
    quint16 complete = 0;         // number of items, from the first on, that are now durable
    std::vector<quint16> skipped; // indices of those that could not be merged, ascending
    friend bool operator==(const HandoffReply&, const HandoffReply&) = default;
};

// "The hints that these requests left on this node have been delivered to their owner." Only for traces, so
// it may be lost.
struct HintsReturned {
    NodeId owner;
    std::vector<TraceId> traces;
    friend bool operator==(const HintsReturned&, const HintsReturned&) = default;
};

// "Do you hold anything for these keys except this tombstone?" Sent twice to every member; see
// repair/reaping/README.md.
struct ReapCheckRequest {
    struct Item {
        Key key;
        quint64 hash = 0; // recordHash of the set to be removed
        friend bool operator==(const Item&, const Item&) = default;
    };
    RequestId id;
    QByteArray ringDigest; // ReapVoter::view of the sender
    RequestId firstId;     // id of the first check of these items; none: this is the first check
    std::vector<Item> items;
    quint64 round = 0; // of a second check, see storage/reap_rounds.h; 0: the round has no number
    friend bool operator==(const ReapCheckRequest&, const ReapCheckRequest&) = default;
};
struct ReapCheckReply {
    ReplyTo to;
    std::optional<Error> error; // why this node cannot answer; applies to all items
    std::vector<quint8> clear;  // per item: 1 if there is nothing but the tombstone
    quint64 highestRound = 0;   // that the voter knows
    friend bool operator==(const ReapCheckReply&, const ReapCheckReply&) = default;
};
// "All members have confirmed this twice. Remove these sets if they are unchanged."
struct ReapRequest {
    std::vector<ReapCheckRequest::Item> items;
    quint64 round = 0; // of the second check
    friend bool operator==(const ReapRequest&, const ReapRequest&) = default;
};

// "How many objects do you hold in these ranges?" For plans.
struct CountsRequest {
    struct Range {
        Slot first;
        Slot last; // not less than `first`
        friend bool operator==(const Range&, const Range&) = default;
    };
    RequestId id;
    std::vector<Range> ranges;
    friend bool operator==(const CountsRequest&, const CountsRequest&) = default;
};
struct CountsReply {
    ReplyTo to;
    std::vector<quint64> objects; // per range
    quint32 bytesEach = 0;        // estimated size of an object, from a small sample
    friend bool operator==(const CountsReply&, const CountsReply&) = default;
};

// "Return this message." When it returns, the peer has handled every earlier message of this link, or lost
// it.
struct Echo {
    RequestId id; // created by the asking process, so an echo to an earlier process is not counted
    bool isReply = false;
    friend bool operator==(const Echo&, const Echo&) = default;
};

// "Is the TTL of these values over by your count?" Sent to the keys' primaries; see repair/expiry.md.
struct ExpiryCheckRequest {
    struct Item {
        Key key;
        Dot dot;
        friend bool operator==(const Item&, const Item&) = default;
    };
    RequestId id;
    std::vector<Item> items;
    friend bool operator==(const ExpiryCheckRequest&, const ExpiryCheckRequest&) = default;
};
struct ExpiryCheckReply {
    ReplyTo to;
    std::vector<quint8> due; // per item: 1 if the TTL is over
    friend bool operator==(const ExpiryCheckReply&, const ExpiryCheckReply&) = default;
};

// "Do you hold exactly this for these keys?"
struct ReadBatchRequest {
    struct Item {
        Key key;
        quint64 digest = 0; // checksumOf() the encoded set; of no bytes if there is none
        friend bool operator==(const Item&, const Item&) = default;
    };
    RequestId id;
    std::vector<Item> items;
    // The digests are clockDigestOf() the sets instead, and only a complete replica confirms one.
    bool comparesClocks = false;
    friend bool operator==(const ReadBatchRequest&, const ReadBatchRequest&) = default;
};
struct ReadBatchReply {
    ReplyTo to;
    std::vector<quint8> same; // per item: 1 if a ReadRequest would have got that set
    friend bool operator==(const ReadBatchReply&, const ReadBatchReply&) = default;
};

// Stands for a WriteRequest to a primary for each item, in order.
struct WriteBatchRequest {
    RequestId id;
    Budget budget; // the largest of the writes
    std::vector<SyncRequest::Item> items;
    friend bool operator==(const WriteBatchRequest&, const WriteBatchRequest&) = default;
};
struct WriteBatchReply {
    ReplyTo to;
    std::vector<std::optional<Error>> errors; // per item; see WriteReply
    friend bool operator==(const WriteBatchReply&, const WriteBatchReply&) = default;
};

// "Lead this request for a strict key." Never repeated.
struct LeadRequest {
    bool isRead = false;
    std::optional<qint64> increment; // this and the next: see PutRequest
    bool isExpiry = false;
    ForwardRequest write;
    friend bool operator==(const LeadRequest&, const LeadRequest&) = default;
};
struct LeadReply {
    ForwardReply result;
    friend bool operator==(const LeadReply&, const LeadReply&) = default;
};

// See request/key_turns.h.
struct Turn {
    enum class Step : quint8 { Ask, Grant, End };
    Step step = Step::Ask;
    Key key;
    friend bool operator==(const Turn&, const Turn&) = default;
};

// "Do you still wait for this ForwardRequest of yours?", and the answer.
struct ForwardCheck {
    enum class Step : quint8 { Ask, Awaited, GivenUp };
    RequestId id;
    Step step = Step::Ask;
    quint32 leftMs = 0; // with Awaited: until the sender's deadline, rounded down
    friend bool operator==(const ForwardCheck&, const ForwardCheck&) = default;
};

// See node/stop_notices.h.
struct StopNotice {
    enum class Step : quint8 { Announce, Release };
    Step step = Step::Announce;
    friend bool operator==(const StopNotice&, const StopNotice&) = default;
};

using Message =
    std::variant<ReadRequest, ReadReply, WriteRequest, WriteReply, ForwardRequest, ForwardReply, KeysRequest,
                 KeysReply, Probe, Members, TreeRequest, TreeReply, SlotsRequest, SlotsReply, SyncRequest,
                 SyncReply, HandoffRequest, HandoffReply, HintsReturned, ReapCheckRequest, ReapCheckReply,
                 ReapRequest, Echo, CountsRequest, CountsReply, RingState, ExpiryCheckRequest,
                 ExpiryCheckReply, ReadBatchRequest, ReadBatchReply, WriteBatchRequest, WriteBatchReply,
                 VoteRequest, VoteReply, PullRequest, PullReply, VoterState, LeadRequest, LeadReply, Turn,
                 ForwardCheck, StopNotice, NamesRequest, NamesReply, IndexState>;

// Hashes of the subjects of requests: their keys, slots or ranges. Equal on both sides of a link.
quint64 subjectOf(const Key& key); // for a request about one key
quint64 subjectOf(const ReadRequest& request);
quint64 subjectOf(const WriteRequest& request);
quint64 subjectOf(const ForwardRequest& request);
quint64 subjectOf(const KeysRequest& request);
quint64 subjectOf(const TreeRequest& request);
quint64 subjectOf(const SlotsRequest& request);
quint64 subjectOf(const SyncRequest& request);
quint64 subjectOf(const HandoffRequest& request);
quint64 subjectOf(const ReapCheckRequest& request);
quint64 subjectOf(const CountsRequest& request);
quint64 subjectOf(const ExpiryCheckRequest& request);
quint64 subjectOf(const ReadBatchRequest& request);
quint64 subjectOf(const WriteBatchRequest& request);

// Returns the fields with which a reply names this request.
template <class Request>
ReplyTo replyTo(const Request& request)
{
    return {request.id, subjectOf(request)};
}

QByteArray encode(const Message& message);
// Returns nothing unless the bytes are exactly one valid message.
[[nodiscard]] std::optional<Message> decode(QByteArrayView bytes);

} // namespace ringmaster::wire
