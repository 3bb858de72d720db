// SPDX-License-Identifier: GPL-3.0-or-later
// Applies clients' edits to this node's copies, each with a new dot. Callbacks run after the commit, so their
// results may be shown and acknowledged.
#pragma once

#include "nodecore/engine/storage/replica/set_merger.h"
#include "nodecore/engine/version/crdt/layout.h"
#include "nodecore/engine/version/edit.h"

#include <QSet>

#include <functional>
#include <list>
#include <optional>
#include <vector>

namespace ringmaster {

struct MintedWrite {
    Dot dot;
    SiblingSet set; // the key's set after the write
    QByteArray encoded;
    WallTime written = {}; // the time of the new version
    QByteArray delta = {}; // may be sent instead of `encoded`; see version/delta.h
};

class DotMinter {
public:
    // Limits for the siblings after a write, in number and in total size. A write beyond them is refused with
    // Conflict: such keys are usually written without being read, and would grow until they can no longer be
    // stored, sent or read. Merges may exceed the limits a few times; the sets that six separated nodes
    // accept for one key still fit into one batch and one frame. A write that leaves one version, or no more
    // and no larger ones than before, is always accepted.
    static constexpr size_t maxSiblingsWritten = 100;
    static constexpr qsizetype maxSiblingBytesWritten = qsizetype{8} * 1024 * 1024;
    using Done = std::function<void(Result<MintedWrite>)>;

    // All must outlive this object.
    DotMinter(OwnRecords& records, OwnActor& actor, SetMerger& merger)
        : m_records(records)
        , m_actor(actor)
        , m_merger(merger)
    {}
    // A write gets a delta if that is at least so much smaller than its set.
    void setLeastDeltaSaving(qsizetype bytes) { m_leastDeltaSaving = bytes; }
    qsizetype leastDeltaSaving() const { return m_leastDeltaSaving; }
    // layout: returns the newest one that all members can read.
    void chooseLayoutBy(std::function<crdt::Layout()> layout) { m_layout = std::move(layout); }

    // The actor must be durable in the store before the first mint, or be written there before it. The mints
    // that were pending when the last actor was spent are repeated.
    void setActor(ActorId actor);
    // The store cannot store a new actor now. Fails all mints that wait for one, and later ones, with this
    // error.
    void refuseMints(const Error& why);

    // Returns false if the key has a damaged version that the next write might not replace.
    bool canMint(const Key& key);
    // Returns PreconditionFailed, and writes nothing, if the latest set, durable or not, does not meet the
    // precondition.
    void mint(const Key& key, Edit edit, Done done);
    // The same for a key of which this node is not a replica: stores the set as a hint for its owner.
    void mintAsHint(NodeId owner, const Key& key, Edit edit, HintOrigin origin, Done done);
    // Completes an earlier write that has minted its dot but missed its quorum. Returns `earlier` with the
    // key's current set once that is durable here, or in a hint if owner is given. Returns Conflict if the
    // set no longer knows the dot, because its successor has been reaped.
    void confirm(std::optional<NodeId> owner, const Key& key, MintedWrite earlier, HintOrigin origin,
                 Done done);

    bool isMinting(const Key& key) const;
    // True if the key's stored set contains a dot that setActor() will undo.
    bool isHeldBack(const Key& key) const { return m_heldBack.contains(key); }

private:
    // A mint that is not durable yet.
    struct UnderWay {
        Key key;
        Edit edit;
        QByteArray before; // the key's encoded set before the mint; empty if it had none
        MintedWrite minted;
        Done done;
        std::optional<quint64> updated; // the checksum of the version that the edit updates, if a delta pays
        bool isStored = false;
    };
    using UnderWayList = std::list<UnderWay>;

    // Leaves the result's set empty; it is held.set, without the mark of an incomplete set.
    Result<MintedWrite> mintOnto(const Key& key, HeldSet& held, Edit edit);
    // Returns the new version's dot. May move `written`.
    Result<Dot> addVersion(const Key& key, SiblingSet& set, Edit edit, WallTime& written);
    // Returns Malformed if the context contains a dot of this actor that nobody has ever seen.
    [[nodiscard]] Result<void> checkContext(const HeldSet& held, const VersionVector& context);
    // Returns Conflict if the write exceeds the limits for siblings and makes the set larger.
    [[nodiscard]] Result<void> checkBounds(Slot at, const Key& key, const SiblingSet& set,
                                           qsizetype encodedBytes);
    void mintStored(UnderWayList::iterator mint, const Result<void>& stored);
    void undoMints(const UnderWayList& mints);

    OwnRecords& m_records;
    OwnActor& m_actor;
    SetMerger& m_merger;
    qsizetype m_leastDeltaSaving = 0;
    std::function<crdt::Layout()> m_layout = [] { return crdt::Layout::Ages; };
    UnderWayList m_underWay; // oldest first
    QSet<Key> m_heldBack;
    std::vector<std::function<void()>> m_waiting; // mints that wait for a new actor
    std::optional<Error> m_whyNoActor;            // why there is no new actor yet
};

} // namespace ringmaster
