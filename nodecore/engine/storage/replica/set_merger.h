// SPDX-License-Identifier: GPL-3.0-or-later
// Merges sets from other nodes into this node's copies. Callbacks run after the commit.
#pragma once

#include "nodecore/engine/storage/replica/dot_check.h"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster {

struct DecodedSet {
    QByteArray bytes;
    SiblingSet set;
    std::optional<quint64> hash = {}; // the recordHash of the bytes, if it is known
};

struct ReceivedSet {
    Key key;
    QByteArray set; // empty: nothing to merge
};

struct MergedSets {
    // Number of sets, from the first on, that are now durable, except the skipped ones.
    size_t complete = 0;
    // Indices of skipped sets, ascending: sets that cannot be read, and those that would make the merged
    // set larger than maxSetBytes. This node's own copy is unchanged.
    std::vector<size_t> skipped = {};
};

class SetMerger {
public:
    // Maximum size of a merged set, which must fit into one batch of the store and into one message.
    static constexpr qsizetype maxSetBytes = qsizetype{60} * 1024 * 1024;
    // Approximate amount of data that one call of mergeAll() reads and writes.
    static constexpr qsizetype mostBytesMerged = qsizetype{4} * 1024 * 1024;

    // All must outlive this object.
    SetMerger(OwnRecords& records, OwnActor& actor, DotCheck& dots)
        : m_records(records)
        , m_actor(actor)
        , m_dots(dots)
    {}
    // Replaces maxSetBytes.
    void setMaxSetBytes(qsizetype bytes) { m_maxSetBytes = bytes; }
    // Sets a callback for sets that mergeAll() skips because they are too large.
    void onSkipped(std::function<void(const Key&, const Error&)> tell) { m_onSkipped = std::move(tell); }

    // Decodes a set from another node, or the set that a delta stands for. Returns Damaged, or
    // needsWholeSet() if the delta does not fit this node's latest copy.
    [[nodiscard]] Result<DecodedSet> receive(const Key& key, const QByteArray& setOrDelta);
    // Calls done when the key's durable set includes this one. Returns TooLarge if the merged set would
    // exceed maxSetBytes.
    void merge(const Key& key, const QByteArray& encoded, Store::WriteDone done);
    void merge(const Key& key, const DecodedSet& received, Store::WriteDone done);
    // The same, as a part of these changes. With isRestoring, a full disk takes it.
    void mergeIn(WriteBatch changes, const Key& key, const DecodedSet& received, Store::WriteDone done);

    // Merges as many sets, from the first on, as fit into a batch of about mostBytes, at least one. Returns
    // Malformed if a key occurs twice. After an error nothing was merged.
    void mergeAll(const std::vector<ReceivedSet>& received, std::function<void(Result<MergedSets>)> done,
                  qsizetype mostBytes = mostBytesMerged);

private:
    friend class FreshWrites;

    Result<DecodedSet> decodeReceived(const Key& key, const QByteArray& encoded);
    static Result<DecodedSet> rebuild(const Key& key, const QByteArray& delta, const HeldSet& held);
    // Returns the size of the resulting set in bytes.
    [[nodiscard]] Result<qsizetype> addMerge(RecordBatch& batch, const Key& key, const DecodedSet& received);
    [[nodiscard]] Result<qsizetype> addMerge(RecordBatch& batch, Slot at, const Key& key,
                                             const DecodedSet& incoming, HeldSet& held);

    OwnRecords& m_records;
    OwnActor& m_actor;
    DotCheck& m_dots;
    qsizetype m_maxSetBytes = maxSetBytes;
    std::function<void(const Key&, const Error&)> m_onSkipped;
};

} // namespace ringmaster
