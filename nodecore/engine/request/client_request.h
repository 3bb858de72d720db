// SPDX-License-Identifier: GPL-3.0-or-later
// The requests that a node accepts from its clients, and the responses. Each API translates to and from
// these.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/request/correlation_id.h"
#include "nodecore/engine/request/quorum_report.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/wire/message.h"

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster {

inline constexpr Duration defaultRequestTimeout = std::chrono::seconds(5);
inline constexpr Duration maxRequestTimeout = std::chrono::seconds(60);
inline constexpr qsizetype maxIdempotencyIdBytes = wire::maxIdempotencyIdBytes;

struct RequestOptions {
    std::optional<int> quorum = {};        // R or W, 1..N; nullopt: the cluster's default
    std::optional<int> primaryQuorum = {}; // PR or PW, 0..N: answers that must come from primaries
    bool sloppy = true;                    // fallbacks may replace unreachable primaries
    Duration timeout = defaultRequestTimeout;
    bool wantsTrace = false;        // return the trace's steps with the response
    CorrelationId correlation = {}; // recorded in the trace of the node that receives the request
    bool demandsSloppy = false;     // the client has asked for fallbacks, which a strict key refuses
    bool allowsStale = false;       // reads a strict key like an ordinary one
    // When the request reached this node's socket, if that was earlier than the call; see late_requests.h.
    std::optional<MonoTime> receivedAt = {};
    // When the request's turn came, if that was earlier than the call. A write is stamped with this time.
    std::optional<MonoTime> beganAt = {};
};

struct GetRequest {
    Key key;
    RequestOptions options;
    TraceId trace = {}; // set by the node that receives the request
    // Asks all replicas at once, and waits briefly for those beyond the quorum.
    bool asksAll = false;
    // The answer decides what a write replaces, or that there is nothing to write. While a primary is
    // impaired, such a read uses the copies of all reachable nodes.
    bool decidesWrite = false;
    // Reads an ordinary key from a majority of its primaries, with every condition that they have decided.
    bool needsMajority = false;
    // A majority will check the answer, so the own copy will do if it is likely to be current.
    bool mayGuess = false;
};

struct GetResponse {
    SiblingSet siblings; // hides what has expired; without a value: the key is absent
    QuorumReport quorum;
    // With asksAll: false if so few of the primaries that answered hold all of it that the next read may
    // return less.
    bool isSettled = true;
    bool mayLackWrites = false; // with decidesWrite: too few complete primaries have answered
};

// The node that has forwarded a write, and its id of the request.
struct ForwardedBy {
    NodeId node;
    wire::RequestId id;
    friend auto operator<=>(const ForwardedBy&, const ForwardedBy&) = default;
};

struct PutRequest {
    Key key;
    SiblingSet::Content content; // nullopt: delete
    VersionVector context;       // what the client has read; empty: concurrent with every stored version
    RequestOptions options;
    // Optional name of the write. A retry of the same write with the same id does not write twice; see
    // coordinator/remembered_writes.h.
    QByteArray idempotencyId = {};
    TraceId trace = {}; // set by the node that receives the request
    // See Edit. The write fails with PreconditionFailed if the key does not meet its precondition. Without
    // needsMajority the coordinator decides that alone, so in a split two such writes may both succeed.
    Precondition precondition = Precondition::None;
    std::vector<Dot> replaces = {};
    // An overwrite, for clients without contexts: the write replaces every version that its coordinator
    // holds. All overwrites of a key go to the same coordinator while it is reachable. That node first learns
    // the writes that it has missed (catch_up.h).
    bool replacesAll = false;
    // Of a value: it expires after this time, at most maxTtl. See repair/expiry.md.
    Ttl ttl = noTtl;
    bool isExpiry = false; // a delete by the Expirer; its tombstone is shown to no client
    // With Precondition::Unchanged: the key has changed at this time. See ClientContext::expiry.
    std::optional<WallTime> contextExpiry = {};
    bool wantsOwnContext = false; // the answer will not show the siblings; see Edit
    // Only for strict keys. Adds this to the key's value, a decimal number, instead of writing `content`.
    std::optional<qint64> increment = {};
    QByteArray contentType = {};
    std::optional<WallTime> endsAt = {};    // see ttlEndingAt()
    std::optional<ForwardedBy> origin = {}; // set by the coordinator; see late_overwrites.h
    // Set by the node that receives the request, after a primary with a full disk has refused the write: that
    // primary does not remember the idempotency id.
    bool isNewToFullPrimary = false;
    bool isUpdate = false;         // the content is an encoded crdt::Update; see update_request.h
    QByteArray originalState = {}; // for a value that becomes an update; see crdt::Update::original
    // The response may lack the bytes of its only value; see withoutSoleValue().
    bool needsNoValue = false;
    wire::ForwarderView forwarder = {}; // set by the node that forwards the write
    // Both are set by the coordinator; see catch_up.h.
    std::shared_ptr<const SiblingSet> priorRead = {};
    bool mayLackWrites = false; // too few complete primaries have answered that read
    // The write only gives this value another TTL, and makes no version. It has the value and
    // Precondition::Unchanged too, for the cases in which only a new version will do.
    std::optional<Dot> renews = {};
    // A majority of the primaries decides the precondition, and the write replaces all siblings.
    bool needsMajority = false;
    // Makes a renewal count as a change, for a write that keeps the expiry: the lastRenewal() of its read.
    std::optional<Stamp> seenRenewal = {};
    bool keepsExpiry = false; // of an overwrite: it has the TTL that it has read, or has read none
    // The precondition and the context come from a read that began after the client's request, and that
    // enough complete primaries have answered. The coordinator need not repeat that read.
    bool followsRead = false;
};

struct PutResponse {
    Dot dot;
    SiblingSet siblings; // the key's siblings on the coordinator after the write
    QuorumReport quorum;
};

struct PlacementReplica {
    NodeId node;
    bool reachable = false;
    // The siblings that the node holds now; nullopt if it did not answer, and then error says why.
    std::optional<std::vector<Sibling>> siblings;
    SiblingSet set; // the same siblings as a set; in Node::placement() it hides what has expired
    QString error;
    bool isDamaged = false; // the node's copy fails its checksum
};

struct PlacementView {
    Position position;
    Slot slot;
    std::vector<PlacementReplica> preferenceList; // primaries only
    WallTime at;                                  // by the clock of the node that has asked
};

// Asks for one page of keys, in the order of the ring.
struct ListRequest {
    ObjectCursor from = {};
    QByteArray prefix = {};
    int limit = 0;
    Slot last = lastSlot; // the listing ends with this slot; not before from.slot
    // A range without its quorum does not fail the page; see PageOfKeys::gaps.
    bool allowsGaps = false;
};

// Slots for which a page has only the keys of the nodes that answered. Keys may be missing there.
struct ListingGap {
    Slot first;
    Slot last;
    std::vector<NodeId> missing; // the nodes that did not answer, or refused
};

struct PageOfKeys {
    std::vector<Key> keys;
    std::optional<ObjectCursor> next; // nullopt: this is the last page
    // Only with ListRequest::allowsGaps. Gaps may overlap, also with those of other pages.
    std::vector<ListingGap> gaps = {};
};

using GetCallback = std::function<void(RequestResult<GetResponse>)>;
using PutCallback = std::function<void(RequestResult<PutResponse>)>;

using PlacementCallback = std::function<void(PlacementView)>;
using KeysCallback = std::function<void(RequestResult<PageOfKeys>)>;

} // namespace ringmaster
