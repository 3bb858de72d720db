// SPDX-License-Identifier: GPL-3.0-or-later
// Shows what one node holds, for people who compare replicas and for backups. It changes nothing, asks no
// other node, and reads a bounded amount with each call. So a page may be empty without being the last.
//
// A handle that is cheap to copy; it is valid as long as its node. On the node's thread.
#pragma once

#include "nodecore/engine/node/inspection/hot_spots.h"
#include "nodecore/engine/repair/reaping/reap_progress.h"
#include "nodecore/engine/repair/reaping/reap_rules.h"
#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/storage/hash_tree.h"
#include "nodecore/engine/storage/restore/set_records.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

class Clock;
class HintStore;
class PeerDirectory;
class Preloader;
class Replica;
class TombstoneReaper;

// The slots of a range that both this node and the peer replicate.
struct SharedRange {
    NodeId peer;
    SlotRange range;
};

// The part of a hash tree that leads from its root to one slot.
struct TreePath {
    struct Branch {
        quint64 hash = 0; // 0: there is no object below
        quint64 objects = 0;
    };
    Branch root;
    // children[level]: those of the slot's ancestor on that level. The last ones are slots.
    std::array<std::array<Branch, HashTree::fanOut>, HashTree::leafLevel> children;
    bool reachesPeer = false;
};

struct HeldCopy {
    Slot slot;
    Key key;
    quint64 hash = 0;       // recordHash; 0 if the node has no copy
    Result<SiblingSet> set; // Damaged or Unavailable: the copy cannot be shown
};

struct PageOfCopies {
    std::vector<HeldCopy> copies; // by slot and key
    std::optional<ObjectCursor> next;
};

struct PageOfSets {
    SetRecords records; // by slot and key; verified
    std::optional<ObjectCursor> next;
};

struct KeySize {
    Key key;
    quint64 bytes = 0; // of the values of all siblings
    quint64 siblings = 0;
};

struct PageOfLargest {
    static constexpr size_t most = 10;
    std::vector<KeySize> byBytes;    // the largest first
    std::vector<KeySize> bySiblings; // only keys with several
    std::optional<ObjectCursor> next;
};

// This node's part in the removal of a key's tombstone; see repair/reaping/README.md.
struct ReapState {
    HeldCopy copy;
    Result<SiblingSet> hinted;  // all hints for the key, merged
    std::vector<NodeId> voters; // every member that may hold data
    QByteArray view;            // see ReapVoter::view()
    // Whether this node would vote to remove the tombstone that it holds, or why it cannot vote at all.
    Result<bool> wouldVote;
    ReapRules rules;
    std::optional<ReapProgress> progress; // only on the key's leader
};

class Inspector {
public:
    struct Ports {
        const Clock& clock;
        Store& store;
        const Preloader& preloader;
        Replica& replica;
        HintStore& hints;
        const PeerDirectory& peers;
        const TombstoneReaper& reaper;
        const HotSpotCounter& hotSpots;
        const bool& summariesAreSound; // see repair/tree_check.h
    };
    // Runs when the disk has answered, perhaps at once; never after the end of the node.
    template <class Page>
    using Done = std::function<void(const Result<Page>&)>;

    explicit Inspector(Ports ports)
        : m_ports(ports)
    {}

    // Over the whole ring, this is the tree that anti-entropy compares with the peer. Reads no object.
    TreePath treePath(const SharedRange& shared, Slot towards) const;
    // Lists from the cursor to the end of the range. REQUIRES: the range does not wrap around, and contains
    // the cursor.
    void copies(const SharedRange& shared, const ObjectCursor& from, Done<PageOfCopies> done) const;
    // Lists copies without a value.
    void tombstones(const ObjectCursor& from, Done<PageOfCopies> done) const;
    void largest(const ObjectCursor& from, Done<PageOfLargest> done) const;
    ReapState reapState(const Key& key) const;
    HotSpots hotSpots() const;
    bool isHeldBack(const Key& key) const; // see Replica::isHeldBack

    // Returns why a backup must not rely on the next two functions now; nothing if it may.
    std::optional<Error> whyNoBackupSource() const;
    // Returns 0 for the slots that this node does not replicate.
    SlotHashes ownedHashes(int segment) const;
    // Lists durable sets, tombstones included, of the chosen slots from the cursor to the end of its segment:
    // at most 1000, or about 1 MiB. Leaves none out: fails, and names the key, if a set cannot be shown.
    [[nodiscard]] Result<PageOfSets> sets(Holding holding, const SlotChoice& choice,
                                          const ObjectCursor& from) const;
    // Calls `then` when that call of sets() will not wait for the disk.
    void loadSets(Holding holding, const SlotChoice& choice, const ObjectCursor& from,
                  std::function<void()> then) const;

private:
    Result<PageOfCopies> readTombstones(const ObjectCursor& from) const;
    bool isShared(const SharedRange& shared, Slot slot) const;
    HeldCopy copyOf(const ObjectRecord& record) const;

    Ports m_ports;
};

} // namespace ringmaster
