// SPDX-License-Identifier: GPL-3.0-or-later
// The value of a key: a dotted version vector set.
//
// Source: Almeida, Baquero, Gonçalves, Preguiça, Fonte, "Scalable and Accurate Causality Tracking for
// Eventually Consistent Stores" (DAIS 2014), in the compact form of its section 5. For each actor there is
// one entry (actor, n, [newest value, ...]). The i-th value of an entry has the dot (actor, n - i). All other
// dots up to n were superseded, or are known only as history.
//
// A plain value type: copy, compare, encode. Equal sets have equal encodings. Copies share the bytes of their
// values.
//
// Every version has a checksum over its key, dot, time, kind, metadata and value. It is computed when the
// version is minted, and stored and sent with it but never recomputed, so the next reader notices every
// changed byte. encode() computes a second checksum over the rest of the encoding, because a damaged counter
// would silently supersede versions that the set has never seen.
//
// The previous format had no checksums. decode() reads it and computes them, so damage from that time cannot
// be detected.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/key.h"
#include "nodecore/base/result.h"
#include "nodecore/engine/version/hybrid_clock.h"
#include "nodecore/engine/version/version_vector.h"

#include <QByteArray>

#include <chrono>
#include <optional>
#include <vector>

namespace ringmaster {

// Gives a version another TTL than that in its metadata. Of two renewals the greater one holds. A renewal
// ends with its version, so it cannot bring a value back, make a sibling, or outdate a context.
struct Renewal {
    Stamp stamp = 0;                  // 0: the version was not renewed
    WallTime at = {};                 // when the new TTL begins
    std::chrono::milliseconds ttl{0}; // 0: the value no longer expires
    friend auto operator<=>(const Renewal&, const Renewal&) = default;
};

// A surviving version of a key. A tombstone is the version that a delete writes.
struct Sibling {
    Dot dot;
    WallTime written;
    bool tombstone = false;
    QByteArray value;    // empty in a tombstone
    QByteArray metadata; // fields by tag, see metadata.h; may be empty
    quint64 checksum = 0;
    Renewal renewal = {}; // not covered by the checksum
    friend bool operator==(const Sibling&, const Sibling&) = default;
};

// Result of verifying an encoded set.
enum class Soundness : quint8 {
    Sound,
    Unchecked,      // in the format without checksums, otherwise valid
    Incomplete,     // the content is sound, but it replaces a lost set; see markIncomplete()
    DamagedVersion, // the causal history is sound, but a version is damaged
    Damaged,        // nothing can be trusted
};

class SiblingSet {
public:
    // Limits of decode(). Writes must be refused well below them (see README.md), because a larger set could
    // be written but not read again.
    static constexpr qsizetype maxValueBytes = 64 * 1024 * 1024;
    static constexpr qsizetype maxMetadataBytes = maxValueBytes;
    static constexpr quint64 maxSiblings = 10'000;
    static constexpr quint64 maxActors = 100'000;
    // Real counters stay far below both limits. A forged context can raise a counter only to the first one,
    // and counting stops at the second, so counters cannot overflow.
    static constexpr quint64 maxContextCounter = quint64{1} << 62;
    static constexpr quint64 maxCounter = quint64{1} << 63;

    // The content of a write: a value, or nothing for a tombstone.
    using Content = std::optional<QByteArray>;

    // True if nothing was ever written.
    bool isEmpty() const { return m_entries.empty(); }
    size_t siblingCount() const;
    // True if at least one sibling is a value, so that the key exists for readers.
    bool hasValue() const;
    // The same for an encoded set, expired or not. False for the previous format, and for a damaged head.
    static bool hasValue(QByteArrayView bytes);
    // Actors ascending, newest first within an actor. The versions of a counter, a set or a map are one
    // sibling, with their joined value as JSON; see crdt/reading.h.
    std::vector<Sibling> siblings() const;
    // True if the key has had a counter, a set or a map since it was last reaped.
    bool hasStates() const;

    // Turns the set into what a client is shown at `now` (expiry.h): siblingCount(), hasValue() and
    // siblings() then leave out expired values and expiry tombstones. The context still covers them. The
    // encoding is unchanged, and merging this set into another one hides nothing there.
    void hideExpired(WallTime now);
    // Turns the set into what a reader of one value is shown: if all versions are overwrites, only the last.
    // That may be a delete. Like hideExpired(), this changes neither the context nor the encoding.
    //
    // Once the last overwrite has expired, hideExpired() alone hides the earlier ones too.
    void hideOverwritten() { m_showsOnlyLast = versionCount() > 1; }
    // The time given to hideExpired(); nothing if the set has nothing that could be hidden. A strict key
    // always has it, because its time is that of a majority, which no single node's clock can replace.
    std::optional<WallTime> shownAt() const { return m_shownAt; }
    // The versions as they are stored: nothing is hidden or joined.
    std::vector<Sibling> allSiblings() const;
    // The same with the expiries that are in force; see crdt/unknown_expiry.h.
    std::vector<Sibling> effectiveSiblings() const;
    size_t versionCount() const;
    bool hidesValue() const;
    // True if a version has a TTL or is an expiry tombstone.
    bool hasExpiry() const;
    // The same for an encoded set. Does not verify or copy its values.
    static bool hasExpiry(QByteArrayView bytes);

    // Returns the largest known counter of the actor, 0 if there is none.
    quint64 counterOf(ActorId actor) const;
    // The same for all actors from first to last, in an encoded set, which it does not verify.
    static quint64 counterIn(QByteArrayView bytes, ActorId first, ActorId last);
    // Both return the greatest stamp, or 0: of the overwrites, and of the renewals.
    Stamp lastOverwrite() const;
    Stamp lastRenewal() const;
    // Returns true if both sets have the same newest dot of the actor, but for different writes (time or
    // content differ). Then two stores have minted it.
    bool contradicts(const SiblingSet& other, ActorId actor) const;
    // Replaces this set's entry for the actor by that of the other set.
    void adoptEntry(ActorId actor, const SiblingSet& other);

    // Returns everything that this set has seen. A reader returns it with its next write.
    VersionVector context() const;
    // Returns the causal history of one sibling, as far as a version vector can express it: its own dot, and
    // all dots for which this set has no sibling. For display only; use context() for writes.
    VersionVector clockOf(const Sibling& sibling) const;

    // Removes everything that the context covers, adds the content with a new dot of the actor, and returns
    // this dot. `key` is the key of this set. Entries of the context for actors unknown to this set are kept
    // without values.
    //
    // The dot's counter is one larger than the largest counter of the actor in this set, in the context, and
    // counterFloor. The floor keeps the dots of a reaped key from being minted again. It is ignored if an
    // older value of the actor survives the write: a gap between the new dot and the surviving ones would
    // give these other dots in the compact form, and they would look like new siblings to other replicas. (A
    // context with a larger counter leaves no gap, because it covers all older values of the actor.)
    //
    // metadata: of the new version, at most maxMetadataBytes; see metadata.h. The metadata of superseded
    // versions is removed with them.
    Dot write(const Key& key, const VersionVector& context, Content content, ActorId actor, WallTime now,
              quint64 counterFloor = 0, QByteArray metadata = {});

    // Does nothing unless the set has a value with this dot, and no greater renewal of it.
    void renew(Dot dot, const Renewal& renewal);
    // Removes everything that the context covers, and remembers the context.
    void discard(const VersionVector& context);

    // Computes the least upper bound of both sets. Commutative, associative, idempotent. Returns true if this
    // set has changed. An heir takes over the renewals that it meets here (heir.h). Only that depends on the
    // order of merges, and replicas still converge.
    //
    // A dot names exactly one version. If the two sets have different contents for a dot, a sound copy wins
    // over a damaged one. If both checksums are correct, a dot was minted twice. It is added to
    // `contradictions`, and the caller must report it, because one of the two writes is lost: the one that is
    // smaller by (time, kind, value, metadata). This order makes all replicas converge.
    bool merge(const SiblingSet& other, std::vector<Dot>* contradictions = nullptr);

    void encode(ByteWriter& to) const;
    QByteArray encoded() const;
    // Returns Damaged if the bytes are no valid set of this key, a checksum is wrong, or the set is
    // incomplete. The result may be given to anybody.
    [[nodiscard]] static Result<SiblingSet> decode(const Key& key, QByteArrayView bytes);
    // Returns the verdict of decode() without building the set.
    static Soundness verify(const Key& key, QByteArrayView bytes);

    // Only for a replica's own copy. Returns Damaged if Soundness is Damaged, otherwise the set including its
    // damaged versions with their original checksums, for merging with sound copies. After merges and writes
    // the set remains damaged until each damaged version has been replaced or superseded.
    [[nodiscard]] static Result<SiblingSet> decodeForRepair(const Key& key, QByteArrayView bytes);
    bool hasDamagedVersion() const;
    // Returns a context that covers the damaged versions and no others; nothing if there is none.
    std::optional<VersionVector> contextOfDamaged() const;
    // False for the format without checksums.
    static bool hasChecksums(QByteArrayView bytes);
    // Marks a set that replaces a lost one and may lack writes that this replica has acknowledged. The mark
    // is encoded, and survives merges and writes.
    void markIncomplete() { m_isIncomplete = true; }
    void markComplete() { m_isIncomplete = false; }
    bool isIncomplete() const { return m_isIncomplete; }
    bool isSound() const { return !m_isIncomplete && !hasDamagedVersion(); }
    // Returns the dots of the first `most` siblings in an encoded set, in its order, or those that can be
    // read if the bytes are damaged. Neither verifies nor copies values; for display.
    static std::vector<Dot> dotsIn(QByteArrayView bytes, size_t most);

    friend bool operator==(const SiblingSet&, const SiblingSet&) = default;

private:
    struct Stored {
        WallTime written;
        bool tombstone = false;
        bool damaged = false; // its checksum is wrong; only in sets decoded for repair
        quint64 checksum = 0;
        QByteArray value;
        QByteArray metadata;
        Renewal renewal = {};
        friend bool operator==(const Stored&, const Stored&) = default;
        bool precedes(const Stored& other) const; // a total order that is the same on every node
    };
    struct Entry {
        ActorId actor;
        quint64 counter = 0;
        WallTime minted;            // time of the dot (actor, counter)
        std::vector<Stored> values; // newest first; values.size() <= counter
        friend bool operator==(const Entry&, const Entry&) = default;
    };
    struct Codec; // reads both formats; sibling_set_codec.h

    bool isHidden(const Stored& stored) const;
    bool hasDecision() const;
    // Returns the version that hides all others; null if none does.
    const Stored* decisiveOverwrite() const;
    const Entry* find(ActorId actor) const;
    Entry& entryOf(ActorId actor); // creates an entry with counter 0 if there is none
    static void renameOlder(const Key& key, Entry& entry);
    static bool join(Entry& mine, const Entry& theirs, std::vector<Dot>* contradictions);

    std::vector<Entry> m_entries; // ascending by actor
    bool m_isIncomplete = false;
    bool m_showsOnlyLast = false;
    std::optional<WallTime> m_shownAt;
};

// Returns the checksum of one version.
quint64 checksumOf(const Key& key, const Sibling& sibling);

} // namespace ringmaster
