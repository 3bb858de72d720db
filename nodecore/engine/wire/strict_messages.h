// SPDX-License-Identifier: GPL-3.0-or-later
// The messages by which a majority decides (strict/README.md). Those about an ordinary key need
// firstVersionWithKindsOfWrite.
//
// A `view` is the digest of the sender's strict::RingHistory; 0 if it has none that is durable.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/hybrid_clock.h"
#include "nodecore/engine/wire/request_id.h"

#include <optional>
#include <vector>

namespace ringmaster::wire {

inline constexpr quint64 maxVoteItems = 256;
inline constexpr quint64 maxRecalledWrites = 32;
inline constexpr quint64 maxPulledSlots = 2048;
inline constexpr qsizetype maxRingHistoryBytes = qsizetype{16} * 1024 * 1024;

// A write with an idempotency id has taken effect.
struct Receipt {
    quint64 name = 0;        // hash of the key and the id
    quint32 fingerprint = 0; // hash of what was written
    quint64 version = 0;
    qint64 sum = 0;    // of an increment
    quint32 terms = 0; // hash of the write's TTL, type and conditions; 0 if an older program has dropped it
    friend bool operator==(const Receipt&, const Receipt&) = default;
};

// The numbers that a proposer reserves for one decision. Its ballot is one of them.
struct BallotRange {
    quint64 first = 0;
    quint64 last = 0;
    friend bool operator==(BallotRange, BallotRange) = default;
};

enum class Phase : quint8 {
    Read,     // "What have you accepted?"
    Prepare,  // the same, and "accept nothing below this range from now on"
    Accept,   // "Store this proposal."
    Learn,    // "This proposal was chosen." Gets a reply only if it names a round.
    Complete, // "I have stored this proposal, so your vote chooses it. Accept and learn it."
};

// The rounds of any number of keys.
struct VoteRequest {
    struct Item {
        RequestId round;
        Key key;
        Phase phase = Phase::Read;
        quint64 view = 0;
        BallotRange range = {};
        // Of the proposal. In Read and Prepare: the proposer needs no set up to this ballot.
        quint64 ballot = 0;
        QByteArray set = {};             // empty in a Learn that follows its Accept
        std::vector<quint64> names = {}; // of the receipts that a Prepare asks for
        // In Read and Prepare of an ordinary key: the proposer needs no copy with this checksum.
        std::optional<quint64> knownCopy = {};
        friend bool operator==(const Item&, const Item&) = default;
    };
    std::vector<Item> items;
    friend bool operator==(const VoteRequest&, const VoteRequest&) = default;
};

enum class Verdict : quint8 { Granted, Outbid, OtherView, Recovering, Damaged, NotStored, Busy };

struct VoteReply {
    struct Item {
        RequestId round;
        Key key;
        Verdict verdict = Verdict::Granted;
        quint64 ballot = 0; // of the voter's latest proposal
        bool isChosen = false;
        QByteArray set = {};
        std::vector<Receipt> receipts = {};
        quint64 dueVersion = 0; // the version whose TTL the voter has counted to its end, if any
        QByteArray copy = {};   // of an ordinary key; `set` is then only that of an open vote
        friend bool operator==(const Item&, const Item&) = default;
    };
    quint64 highest = 0; // number that the voter has seen
    std::vector<Item> items;
    // The voter's wall clock. Without it, `dueVersion` and the receipts' `terms` are not sent.
    std::optional<WallTime> clock = {};
    friend bool operator==(const VoteReply&, const VoteReply&) = default;
};

// "Send me your proposals for my keys." First the votes, by key; then the chosen versions, by slot.
struct PullRequest {
    struct HeldSlot {
        Slot slot;
        quint64 hash = 0;
        friend bool operator==(HeldSlot, HeldSlot) = default;
    };
    struct Cursor {
        bool hasVotes = false; // all votes have been sent
        Slot slot;
        std::optional<Key> after;
        friend bool operator==(const Cursor&, const Cursor&) = default;
    };
    RequestId id;
    quint64 view = 0;
    Cursor from;
    Slot last;
    std::vector<HeldSlot> held; // the sender's used slots up to `last`, ascending
    friend bool operator==(const PullRequest&, const PullRequest&) = default;
};
struct PullReply {
    struct Item {
        Key key;
        quint64 ballot = 0;
        bool isChosen = false;
        QByteArray set;
        friend bool operator==(const Item&, const Item&) = default;
    };
    RequestId id;
    bool isVoter = false; // false: the sender may have forgotten votes
    quint64 highest = 0;
    std::vector<Item> items;
    std::optional<PullRequest::Cursor> next; // nothing: this is the last page
    friend bool operator==(const PullReply&, const PullReply&) = default;
};

// How far a member is with a change of the strict prefixes; see strict/prefix_change.h.
enum class PrefixStage : quint8 { Busy, Quiet, Clear, HasKeys };

// Sent when it changes, and periodically.
struct VoterState {
    quint64 ring = 0; // digest of the sender's current ring
    quint64 view = 0;
    bool hasHistory = false;
    bool hasPulled = false; // in this view
    bool isVoter = false;
    quint64 settings = 0; // digest of the settings that `stage` is about
    PrefixStage stage = PrefixStage::Busy;
    QByteArray history = {}; // empty if the receiver has the same view
    Stamp stamp = 0;         // of the sender's HybridClock; needs firstVersionWithKindsOfWrite
    friend bool operator==(const VoterState&, const VoterState&) = default;
};

} // namespace ringmaster::wire
