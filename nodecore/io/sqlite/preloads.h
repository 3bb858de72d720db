// SPDX-License-Identifier: GPL-3.0-or-later
// Store::preload() for a SqliteStore. A preload goes in rounds: rehearse, let the readers load what was
// missed, and rehearse again, because one read may depend on another. Records enter the memtable's cache, and
// ranges the DiskReader.
//
// A late read never hides a newer write. The memtable has every version that is newer than the disk's, and
// wins over what was loaded. A version leaves the memtable only after its fold has ended. So a copy of the
// disk is true until the next fold ends, and is thrown away then, also if it is still on its way.
//
// A preload that exceeds a limit ends early, and its work reads the rest itself. Used by the owner's thread.
#pragma once

#include "nodecore/io/sqlite/reader_pool.h"
#include "nodecore/io/sqlite/rehearsal_reader.h"

#include <QTimer>

#include <atomic>
#include <list>
#include <set>
#include <tuple>

namespace ringmaster {

class Preloads {
public:
    static constexpr size_t maxWaiting = 16384;
    static constexpr int maxRounds = 32;
    static constexpr qsizetype maxBytesOfOne = 16 * 1024 * 1024;
    // A preload that a fold has set back keeps the entries of up to this many later folds in the memtable. Or
    // a long scan would never end beside many writes.
    static constexpr int maxFoldsHeld = 2;
    // The first round loads this many records or ranges. Each further one may load twice as many, up to the
    // second number. So a rehearsal learns the sizes of values before much is read in vain.
    static constexpr size_t firstLoads = 32;
    static constexpr size_t mostLoads = 256;

    // later: see ReaderPool. With it, the disk always counts as slow.
    Preloads(StoreContent store, const QString& databasePath, ReaderPool::Later later);
    ~Preloads() { m_store.disk.loaded().dropAll(); } // nobody would drop them at the next fold
    Q_DISABLE_COPY_MOVE(Preloads)

    void add(Preload request);
    bool isSlow() const { return m_isSimulated || m_store.disk.gauge().isSlow(); }
    bool isLoaded(const Rehearsal& reads) const;
    // Call this instead of Memtable::markFolded().
    void foldEnded(quint64 seq);

    ReaderPool& readers() { return m_readers; }

private:
    enum class Shape : quint8 { Record, Range };
    struct Waiter {
        Preload request;
        quint64 folds = 0; // m_folds when the round began
        int rounds = 0;
        size_t loading = 0;
        bool isSetBack = false;
        bool holdsRanges = false;
        std::set<std::tuple<Shape, Area, QByteArray>> asked; // nothing is loaded twice, even if it failed
        std::atomic<qsizetype> bytesLeft = maxBytesOfOne;    // the only member that readers use
    };
    using Waiting = std::list<Waiter>::iterator;

    RehearsalReader::Misses missesOf(const Rehearsal& reads) const;
    void beginRound(Waiting waiter);
    void load(Waiting waiter, KeyedReader::Name record, ReaderPool::Kind kind);
    void load(Waiting waiter, RangeLoad range);
    bool isCurrent(const Waiter& waiter) const;
    void settleFolds();
    void loadEnded(Waiting waiter);
    void finish(Waiting waiter);

    const StoreContent m_store;
    const bool m_isSimulated;
    quint64 m_folds = 0; // how often the memtable was told of folds
    quint64 m_foldedSeq = 0;
    int m_foldsHeld = 0;  // of which it was not told yet
    size_t m_setBack = 0; // waiters
    std::list<Waiter> m_waiting;
    QTimer m_dropReleased;
    ReaderPool m_readers; // last, so that its threads end first
};

} // namespace ringmaster
