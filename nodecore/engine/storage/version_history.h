// SPDX-License-Identifier: GPL-3.0-or-later
// The superseded versions of each key on this node, for a person who wants to see where the present siblings
// came from. No read or write depends on them.
//
// A version is kept in the same commit as the write or merge that supersedes it. The number, the bytes and
// the age of the versions of a key are limited; the oldest are removed first. A store that is nearly full
// keeps none, and drops those that it has. Entries are stored in SideTable::History under the key's MD5 and a
// number that grows with each entry.
//
// On the node's thread.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/storage/step_size.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

struct HistoryLimits {
    static constexpr int mostVersions = 100;
    int versions = 0;                  // of a key, at most mostVersions; 0: no version is kept
    qsizetype bytes = 4 * 1024 * 1024; // of the versions of a key
    Duration age = std::chrono::hours(7 * 24);
};

struct PastVersion {
    Sibling version;
    WallTime superseded; // by this node's clock
};

class VersionHistory {
public:
    // The references must outlive the history.
    VersionHistory(Store& store, const Clock& clock, Timers& timers, HistoryLimits limits);

    bool isOn() const { return m_limits.versions > 0; }
    bool hasRoom() const; // false: the disk is nearly full, so nothing is kept for now
    const HistoryLimits& limits() const { return m_limits; }

    // Removes versions that are too old, now and once an hour; all versions where the history is off.
    void start();

    // Adds to the batch the versions in `before` that `after` has no more, and removes what exceeds the
    // limits. Returns the bytes added. REQUIRES: one call a key and batch.
    qsizetype keep(WriteBatch& batch, const Key& key, const std::vector<Sibling>& before,
                   const SiblingSet& after);

    // The latest first. Damaged entries are left out.
    [[nodiscard]] Result<std::vector<PastVersion>> of(const Key& key) const;
    // A rehearsal of of(); see Preloader.
    static void rehearseKey(StoreReader& reader, const Key& key);

private:
    void loadAndRemoveSome(const QByteArray& after);
    void removeSome(QByteArray after);

    Store& m_store;
    Preloader m_preloader{m_store};
    const Clock& m_clock;
    Timers& m_timers;
    HistoryLimits m_limits;
    StepSize m_stepSize;
    quint64 m_kept = 0; // versions since the start
};

} // namespace ringmaster
