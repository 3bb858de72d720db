// SPDX-License-Identifier: GPL-3.0-or-later
// The port to a disk: objects by (slot, key), and small side tables.
//
// Every write is a batch. Batches are atomic and keep their order. A batch is *latest* at once, and *durable*
// when its group has been committed; its callback runs after that, in order, on the owner's thread. Only
// durable data may be shown to others; the latest data is the basis of the next read-modify-write.
//
// The store does not interpret the values. Whoever passes them on verifies them first (SiblingSet::verify).
// For each slot the store keeps the number of objects, the number of live ones (with a value, not only
// tombstones), and a hash: the wrapping sum of recordHash over all objects. Equal sets of records have equal
// summaries in every store, in whatever order they arrived.
//
// Not thread-safe: one owner thread. A store may use its own threads internally.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/base/key_interval.h"
#include "nodecore/base/types.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace ringmaster {

// A side table maps small names to bytes, in order. To add a table, append one line here; the numbers are
// stored. Every store supports all tables.
enum class SideTable : quint8 {
    Meta,    // the node's information about itself and its cluster
    Hints,   // sibling sets kept for other nodes
    History, // superseded versions; see version_history.h
    Changes, // the most recent commits of objects, in order; see feed/
    Expiry,  // when the values with a TTL are due; see expiry_index.h
    Votes,   // accepted proposals for strict keys; see strict/vote_store.h
    Index,   // keys in order; see index/README.md. Large, written without being read, and can be built anew
};

// The name in SideTable::Meta of the actor that mints on this store; see Store::isContinuation.
inline constexpr QByteArrayView actorEntryName = "actor";

struct ObjectRecord {
    Slot slot;
    Key key;
    QByteArray bytes;                       // an encoded SiblingSet
    bool live = false;                      // has a value, not only tombstones
    std::optional<WallTime> soleUntil = {}; // soleValueUntil() of the bytes, if a scan has left them out
};

class WriteBatch {
public:
    struct ObjectChange {
        Slot slot;
        Key key;
        std::optional<QByteArray> bytes; // nothing: remove the object
        bool live = false;
        // The replaced bytes are damaged, so their part of the slot's hash is unknown, and the store must
        // recompute the slot's summary.
        bool replacesDamaged = false;
        std::optional<quint64> hash = {}; // the recordHash of the bytes, if the writer knows it
    };
    struct SideChange {
        SideTable table;
        QByteArray name;
        std::optional<QByteArray> bytes; // nothing: remove the entry
        bool holdsValue = false;         // a client's value, in a hint
        bool isSeldomRead = false;       // not worth a place in the cache
    };

    void putObject(Slot slot, const Key& key, QByteArray bytes, bool live)
    {
        objects.push_back({slot, key, std::move(bytes), live, false});
    }
    void removeObject(Slot slot, const Key& key)
    {
        objects.push_back({slot, key, std::nullopt, false, false});
    }
    void put(SideTable table, QByteArray name, QByteArray bytes)
    {
        side.push_back({table, std::move(name), std::move(bytes), false});
    }
    void remove(SideTable table, QByteArray name)
    {
        side.push_back({table, std::move(name), std::nullopt, false});
    }

    // Returns true if the batch stores a client's value. A read-only store still accepts other batches
    // (removals, tombstones and their hints, the node's own data), so that deletes can empty a full disk.
    bool storesValue() const;

    std::vector<ObjectChange> objects;
    std::vector<SideChange> side;
    // The batch restores earlier values of objects and stores no new one.
    bool isRestoring = false;
    // The callback runs only after this batch and all earlier ones are synced, even in a relaxed store. A
    // synced batch may be empty.
    bool isSynced = false;
};

struct SlotSummary {
    quint64 objects = 0;
    quint64 live = 0;
    quint64 hash = 0;
    friend bool operator==(const SlotSummary&, const SlotSummary&) = default;
};

// The position from which a scan continues: after this key, or at the beginning of the slot if there is no
// key.
struct ObjectCursor {
    Slot slot;
    std::optional<Key> after;
};

struct ObjectPage {
    std::vector<ObjectRecord> records;
    std::optional<ObjectCursor> next; // nothing: the range is complete
};

struct PrefixScan {
    ObjectCursor from;
    Slot last;
    QByteArray prefix = {};
    // As in Store::scan(). A store need not count the objects that it skips, so the caller bounds the work
    // by the choice of `last`.
    int maxRecords = 0;
    qsizetype maxBytes = 0;
    bool skipsSoleValues = false; // the store may return ObjectRecord::soleUntil in the place of large bytes
};

struct SideEntry {
    QByteArray name;
    QByteArray bytes;
};

struct SidePage {
    std::vector<SideEntry> entries;
    std::optional<QByteArray> next; // the `after` of the next page; nothing: the table ends here
};

struct SideRange {
    SideTable table = SideTable::Index;
    KeyInterval names;
    KeyOrder order = KeyOrder::Ascending;
    int max = 1;
    friend bool operator==(const SideRange&, const SideRange&) = default;
};

struct StoreHealth {
    enum class State {
        Ok,
        ReadOnly, // reads and deletes work; batches with values are refused until there is room
        Failed,   // a sync failed or the files are gone, so the node must stop
    };
    State state = State::Ok;
    QString reason; // for people; empty if the state is Ok
    // The first part of the store that could not be read, for people; empty if there is none. Reads and
    // writes that need such a part fail with Damaged. A value with a wrong checksum is no such damage.
    QString damage = {};
    bool isInjected = false;   // the state is an injected fault
    bool isNearlyFull = false; // it is time to drop what only people look at
    // The rest of a full store's reserve is needed for deletes that free space, and for reaping.
    bool isReserveLow = false;
};

// The reads of a Store. Each may wait for the disk, unless it was preloaded.
class StoreReader {
public:
    virtual ~StoreReader() = default;

    // Returns the durable object, nothing if there is none. Returns Damaged if its bytes cannot be read.
    [[nodiscard]] virtual Result<std::optional<QByteArray>> durableObject(Slot slot, const Key& key) = 0;
    // Returns the object as the latest batch has left it, durable or not. Only for read-modify-write.
    [[nodiscard]] virtual Result<std::optional<QByteArray>> latestObject(Slot slot, const Key& key) = 0;

    // Returns durable objects from the cursor to the end of slot `last`, sorted by (slot, key), up to
    // maxRecords or maxBytes, but at least one if there is any. from.slot must not be greater than last.
    [[nodiscard]] virtual Result<ObjectPage> scan(const ObjectCursor& from, Slot last, int maxRecords,
                                                  qsizetype maxBytes) = 0;

    // The same, but reads the disk even if the record is also in memory. For code that verifies the disk.
    // Records that are not on the disk as such are returned from memory.
    [[nodiscard]] virtual Result<ObjectPage> scanDisk(const ObjectCursor& from, Slot last, int maxRecords,
                                                      qsizetype maxBytes)
    {
        return scan(from, last, maxRecords, maxBytes);
    }

    // Like scan(), but returns only the objects whose keys begin with the prefix. A page may be empty without
    // being the last. Override this if the store can compare a key before it copies the record.
    [[nodiscard]] virtual Result<ObjectPage> scanPrefix(const PrefixScan& wanted);

    // Covers the durable objects.
    virtual SlotSummary slotSummary(Slot slot) const = 0;

    // Returns the latest entry. Side tables do not distinguish latest and durable entries.
    [[nodiscard]] virtual Result<std::optional<QByteArray>> side(SideTable table, const QByteArray& name) = 0;
    // Returns at most `max` entries whose names come after `after`, sorted by name. An empty `after` starts
    // with the first entry.
    [[nodiscard]] virtual Result<std::vector<SideEntry>> sideScan(SideTable table, const QByteArray& after,
                                                                  int max) = 0;
    // Like sideScan(), for a table that loses many entries. A page also ends when the store has passed many
    // removed ones, so it may be empty without being the last. max: at least 1.
    [[nodiscard]] virtual Result<SidePage> sidePage(SideTable table, const QByteArray& after, int max);
    // Like sidePage(), within bounds and in either order, for the small entries of a large table. It costs
    // about as much as the read of a single record, so preload it only while the store is slow.
    [[nodiscard]] virtual Result<SidePage> sideRange(const SideRange& wanted) = 0;
};

// Makes the reads that some work will make, and changes nothing. Its reader fails each read that needs the
// disk. Go on after such a failure where possible, so that the store can load several records at once.
using Rehearsal = std::function<void(StoreReader&)>;

struct Preload {
    Rehearsal reads; // may run any number of times
    std::function<void()> then;
    std::weak_ptr<const void> owner; // neither function runs after it has expired
};

class Store : public StoreReader {
public:
    // Runs when the batch is durable or has failed. After ReadOnly or TooLarge nothing of it is on the disk.
    // After Internal (a failed sync) the content of the disk is unknown: the batch may be there when the
    // store is opened again.
    using WriteDone = std::function<void(Result<void>)>;

    virtual void write(WriteBatch batch, WriteDone done) = 0;

    // True if a write to the table does not read the entry that it replaces, so damage cannot refuse it. No
    // release that is older than this promise can open such a store.
    virtual bool writesBlindly(SideTable /*table*/) const { return false; }
    // Lets the store use formats that the previous release cannot open. Call this after each opening.
    virtual void finalizeFormat() {}
    // Returns recordHash(key, bytes). A store may remember it for an object that it has just committed.
    virtual quint64 hashOf(Slot slot, const Key& key, const QByteArray& bytes);

    // Loads what the reads need, without waiting, and runs `then`, perhaps at once. Preloads end in any
    // order. They affect only speed: a store may load less, and any read returns the present state. See
    // Preloader.
    virtual void preload(Preload request) { request.then(); }
    // True while reads of single records wait for the disk so long that they are worth preloading.
    virtual bool isSlow() const { return false; }
    // False if preload() would have to load something.
    virtual bool isLoaded(const Rehearsal& /*reads*/) { return true; }

    // Returns the number of the first slot from `from` on that contains objects; slotCount if there is none.
    virtual int nextUsedSlot(int from) const = 0;
    // Visits all slots that contain objects, ascending.
    virtual void forEachSlot(const std::function<void(Slot, const SlotSummary&)>& visit) const = 0;
    virtual SlotSummary totals() const = 0; // sum of all slots; the hashes wrap around

    virtual StoreHealth health() const = 0;

    // True if this store is certainly the one that was last written under its stored identity. False for a
    // new store and for a copied or restored one, whose actor must not mint again. Determined when the store
    // is opened. Writing actorEntryName into Meta makes the store a continuation from its next opening; both
    // are in one commit, so no crash brings the old actor back.
    virtual bool isContinuation() const = 0;

    // False if acknowledged batches may be missing: the store's log is gone or torn, or the machine went down
    // while the store was open (a relaxed store skips syncs, and a disk may be restored to an earlier state).
    // Peers may then know dots that the store has lost, so its actor must not mint again. Determined when the
    // store is opened; remains false until a batch writes another actor into Meta.
    virtual bool holdsAllAcknowledged() const = 0;

    // True if acknowledged batches are certainly missing, and not only possibly. The store is then an older
    // one: it proves no absence until it is refilled. Lasts as long as !holdsAllAcknowledged().
    virtual bool hasLostWrites() const { return false; }

    // False if the last process did not close the store. All durable data is there, but compare the slot
    // summaries with the objects before you rely on them. Determined when the store is opened.
    virtual bool wasStoppedCleanly() const = 0;
};

// Returns a record's part of its slot's hash. It must never change, because hashes are stored, and compared
// between nodes.
quint64 recordHash(const Key& key, QByteArrayView bytes);

} // namespace ringmaster
