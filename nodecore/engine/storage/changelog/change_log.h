// SPDX-License-Identifier: GPL-3.0-or-later
// A Store that wraps another one and keeps a log of the objects that are written through it. Each object's
// entry is part of the object's batch, so the log and the objects cannot disagree after a crash. The same
// batch removes the oldest entries if the log is full. See engine/README.md.
//
// A node always writes through a ChangeLog. With a capacity of 0 the log is off: it then deletes what an
// earlier run has logged, so that no reader continues across the changes that were not logged.
//
// Not thread-safe. The wrapped store must not run callbacks after this object is destroyed.
#pragma once

#include "nodecore/base/env/random.h"
#include "nodecore/engine/storage/changelog/change_feed.h"
#include "nodecore/engine/storage/changelog/log_lineage.h"
#include "nodecore/engine/storage/changelog/log_records.h"
#include "nodecore/engine/storage/forwarding_store.h"
#include "nodecore/engine/storage/preloader.h"

#include <deque>

namespace ringmaster {

class ChangeLog final : public ForwardingStore, public ChangeFeed {
public:
    // Reads the log's state and writes nothing. If that state is damaged, a new log begins. Returns the
    // store's error if it cannot be read at all. `under` must outlive the log.
    [[nodiscard]] static Result<std::unique_ptr<ChangeLog>> open(Store& under, quint64 capacityBytes,
                                                                 Random& random);
    // Stores the log's state, and begins to delete entries that are no longer needed. isHeldBack: see
    // Replica::isHeldBack; may be empty.
    void start(std::function<bool(const Key&)> isHeldBack);
    bool isOn() const { return m_capacity > 0; }

    void write(WriteBatch batch, WriteDone done) override;

    // ChangeFeed. REQUIRES: isOn().
    [[nodiscard]] std::expected<FeedPage, FeedGap> read(FeedPosition after, int maxChanges,
                                                        qsizetype maxBytes) override;
    bool mustLoad(FeedPosition after, int maxChanges, qsizetype maxBytes) override;
    [[nodiscard]] Subscription load(FeedPosition after, int maxChanges, qsizetype maxBytes,
                                    std::function<void()> loaded) override;
    FeedPosition oldest() const override { return m_lineage.positionAt(m_latest.oldest.number); }
    FeedPosition newest() const override { return m_lineage.positionAt(m_durable.end.number); }
    FeedBacklog backlog(FeedPosition after) override;
    quint64 capacityBytes() const override { return m_capacity; }
    [[nodiscard]] Subscription subscribe(std::function<void()> listener) override;

private:
    // A batch that carries records of the log, and whose callback has not run yet.
    struct Pending {
        std::vector<Key> keys; // of its entries
        LogBounds bounds;      // after the batch
        quint64 lineageVersion = 0;
        bool isRestoring = false;
        bool isUpkeep = false;
        WriteDone done;
    };
    // Limits for what one batch removes.
    struct Removal {
        int entries = 0;
        quint64 bytes = 0;
    };

    ChangeLog(Store& under, quint64 capacityBytes);

    bool isLineageStored() const { return m_storedLineageVersion == m_lineageVersion; }
    std::vector<Key> appendEntries(WriteBatch& batch);
    void submit(WriteBatch batch, Pending pending);
    void finish(const Result<void>& stored);
    void noteExceptions(const Pending& committed);
    void notifyListeners();

    quint64 limitFor(const StoreHealth& health);
    bool exceeds(quint64 limit) const;
    void trim(WriteBatch& batch, quint64 limit, Removal most);
    void loadOldest();
    void sweep(WriteBatch& batch, Removal most);
    void continueUpkeep();

    std::optional<FeedGap> gapAfter(FeedPosition position) const;
    std::optional<ChangeEntry> entryAt(quint64 number);
    QByteArray currentSetOf(const ChangeEntry& entry);
    // Estimates from the entries' average size how many of them a reader takes.
    int entriesIn(int maxChanges, qsizetype maxBytes) const;
    // Brings the entries into the store's cache.
    void loadEntries(quint64 first, int maxChanges, qsizetype maxBytes, std::function<void()> then);
    void touchEntries(StoreReader& reader, quint64 first, int count, qsizetype maxBytes) const;

    quint64 m_capacity;
    std::optional<quint64> m_limitWhileFull; // replaces the capacity while the disk is full
    std::function<bool(const Key&)> m_isHeldBack;

    LogBounds m_durable;
    LogBounds m_latest; // includes the pending batches
    std::deque<Pending> m_pending;

    // Every batch carries the lineage, or its removal if the log is off, until one of them is durable.
    LogLineage m_lineage;
    quint64 m_lineageVersion = 0;
    quint64 m_storedLineageVersion = 0;

    // The name after which the search for entries outside the bounds continues; nothing: there are none.
    std::optional<QByteArray> m_sweptUpTo = QByteArray();
    bool m_isUpkeepPending = false;
    quint64 m_loadedUpTo = 0; // the entries below it were preloaded for trim()
    Preloader m_preloader{under()};

    std::vector<Subscription::weak_type> m_listeners;
};

} // namespace ringmaster
