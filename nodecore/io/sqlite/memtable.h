// SPDX-License-Identifier: GPL-3.0-or-later
// The records in memory: everything that is not folded yet, and a cache of the rest.
//
// If there is an entry for a record, the disk is not read. An entry is
//   pending   while a version newer than the durable one waits for its commit;
//   unfolded  while its durable version is (or may be) only in the journal;
//   clean     once that version is folded. Only clean entries are evicted: the oldest
//             first, with a second chance for used ones (CLOCK; Corbató, "A Paging Experiment with the
//             Multics System", 1968). A new record that nobody has used before its fold goes
//             before all others, so that a flood of them leaves the cache to those that are read.
// An entry may also say that there is no such record. That of a removal leaves with its fold.
//
// Not thread-safe. Entries keep their address until trim() or markFolded() evicts them.
#pragma once

#include "nodecore/engine/storage/prefetcher.h"
#include "nodecore/io/sqlite/name_index.h"

#include <QVarLengthArray>

#include <functional>

namespace ringmaster {

class Memtable {
    // A look-up mostly waits for memory. So short names are stored in their entries.
    static constexpr qsizetype shortNameBytes = 32;
    using Name = QVarLengthArray<char, shortNameBytes>;

public:
    class Entry {
    public:
        Area area() const { return m_area; }
        QByteArrayView name() const { return m_name; }
        const Value& durable() const { return m_durable; }
        const Value& latest() const { return m_pending > 0 ? m_latest : m_durable; }
        // Returns the recordHash() of the bytes, if it is known and they are shared with durable().
        std::optional<quint64> hashOf(const QByteArray& bytes) const
        {
            return m_hash != 0 && bytes.isSharedWith(m_durable.bytes) ? std::optional(m_hash) : std::nullopt;
        }
        // The entry leaves with its fold, unless it is read before.
        void markSeldomRead() { m_isSeldomRead = true; }
        // Starts to load what commit() touches beside the entry itself.
        void prefetchForCommit() const;
        bool isPending() const { return m_pending > 0; }
        bool isClean() const { return m_list == List::Clean; }

    private:
        friend class Memtable;
        enum class List : quint8 { None, Unfolded, Clean };

        Entry* m_before = nullptr; // in its list
        Entry* m_after = nullptr;
        Name m_name;
        Value m_durable;
        Value m_latest;           // valid if the entry is pending
        quint64 m_durableSeq = 0; // journal row that contains the durable version
        quint64 m_hash = 0;       // of the durable version; 0: unknown
        quint32 m_pending = 0;    // number of versions that wait for their commit
        Area m_area : 24 = 0;     // bit fields keep an entry within a size class of 160 bytes
        List m_list : 2 = List::None;
        bool m_used : 1 = false;      // since the clock's hand last passed
        bool m_goesFirst : 1 = false; // created or removed since the hand last passed
        bool m_isUnread : 1 = false;  // m_durable is unknown
        bool m_isSeldomRead : 1 = false;
    };

    // cacheBytes: approximate limit for the size of clean entries. Unfolded entries take up to half of it,
    // but only from those that go first.
    explicit Memtable(qsizetype cacheBytes);
    // The cache shrinks a little with each trim(), so that no call takes long.
    void setCacheBytes(qsizetype bytes) { m_wantedCacheBytes = bytes; }

    Entry* find(Area area, const QByteArray& name);
    void prefetch(std::span<const Prefetcher::Object> objects) const;
    // Returns the first entry after (area, after), or from the beginning of the area, up to the end of area
    // `last`; nullptr if there is none.
    const Entry* next(Area area, std::optional<QByteArrayView> after, Area last) const;
    std::vector<const Entry*> within(const SideRange& range, size_t most) const
    {
        return m_areas[areaOf(range.table)].within(range.names, range.order, most);
    }

    // Adds a record as the disk has it. There must be no entry for it yet.
    Entry& addClean(Area area, const QByteArray& name, Value value);
    // The same for a record that was not read; see isLargeTable(). Call stage() next.
    Entry& addUnread(Area area, const QByteArray& name);
    // Makes `next` the latest version. It then waits for commit() or rollBack().
    void stage(Entry& entry, const Value& next);
    // The oldest waiting version, `next`, is durable in journal row seq. seq never decreases.
    // hash: its recordHash(), or 0.
    void commit(Entry& entry, Value next, quint64 seq, quint64 hash = 0);
    // Drops all waiting versions, which will never be durable.
    void rollBack(Entry& entry);
    // Call this after the last rollBack(). Evicts the entries that do not know their durable version.
    void endRollBack();
    // Adds a durable version from the journal, when the store is opened.
    void replay(Area area, const QByteArray& name, const Value& value, quint64 seq);

    // The journal is folded up to row seq, so its entries become clean. The size of the journal bounds their
    // number.
    void markFolded(quint64 seq);
    // Sets a callback for each vote that a fold has put on the disk.
    void onVoteFolded(std::function<void(QByteArrayView name)> tell) { m_onVoteFolded = std::move(tell); }

    // Removes clean entries until the rest fits the cache. This invalidates pointers to clean entries.
    // One call spares at most mostSecondChances used entries, or more in proportion to a large excess.
    void trim();
    static constexpr int mostSecondChances = 1024;
    qsizetype cleanBytes() const { return m_cleanBytes; }

private:
    enum class End : quint8 { Front, Back };
    struct EntryList {
        Entry* first = nullptr;
        Entry* last = nullptr;
    };

    Entry& add(Area area, const QByteArray& name);
    void evict(Entry& entry);
    EntryList& listOf(Entry::List list) { return list == Entry::List::Clean ? m_clean : m_unfolded; }
    qsizetype& bytesOf(Entry::List list)
    {
        return list == Entry::List::Clean ? m_cleanBytes : m_unfoldedBytes;
    }
    void moveTo(Entry::List list, Entry& entry, End end = End::Back);
    // The size of all clean entries above which the clock's hand moves on to this one.
    qsizetype roomFor(const Entry& entry) const;
    static qsizetype costOf(const Entry& entry);

    std::vector<NameIndex<Entry>> m_areas; // by area
    QByteArray m_isFilled; // a byte for each area, so that a scan need not visit the empty ones
    EntryList m_unfolded;  // ascending by m_durableSeq
    EntryList m_clean;     // in the order of the clock's hand
    std::vector<Entry*> m_rolledBackUnread;
    qsizetype m_cleanBytes = 0;
    qsizetype m_unfoldedBytes = 0;
    qsizetype m_cacheBytes;
    qsizetype m_wantedCacheBytes = m_cacheBytes;
    std::function<void(QByteArrayView)> m_onVoteFolded;
};

} // namespace ringmaster
