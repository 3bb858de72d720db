// SPDX-License-Identifier: GPL-3.0-or-later
// Decides when the steps of merges run, and runs them.
//
// While clients write, the steps keep pace with them, and a heavy load may leave more dead bytes unmerged.
// When the clients pause or the disk is full, each turn of the writer takes a step. A step that finds no
// space is tried again later. Used by the writer's thread.
#pragma once

#include "nodecore/io/sqlite/upkeep/load_gauge.h"
#include "nodecore/io/sqlite/upkeep/upkeep.h"
#include "nodecore/io/sqlite/upkeep/workspace.h"

namespace ringmaster {

class MergeScheduler {
public:
    using Time = std::chrono::steady_clock::time_point;

    // options.now must be set. The options and the workspace must outlive this object.
    MergeScheduler(const SqliteStoreOptions& options, Workspace& workspace);

    // A journal row of `bytes` was committed. Merging its changes will free bytesToFree.
    void addLoad(qsizetype bytes, qint64 bytesToFree);
    // Looks for a merge that is due. Call this when runs were added or the room has changed.
    void review(Room room);
    // True if the load has become heavy or light since the last review.
    bool needsReview() const { return hasSlack() != m_load.isHeavy(m_options.now()); }
    // True if the last review may have put off a merge.
    bool hasSlack() const { return m_upkeep.hasSlack(); }

    bool hasWork() const { return m_upkeep.hasWork(); }
    // True if there is work, and no failed step has put it off.
    bool canWork() const { return hasWork() && m_options.now() >= m_noStepBefore; }
    // True if another step should run before the next commit. lastCommit: when the last one ended.
    bool isDue(int stepsInThisTurn, Time lastCommit, Room room) const;
    // Runs one transaction, or puts the work off. An error is final. REQUIRES: canWork().
    [[nodiscard]] Result<void> step(Room room);
    // Returns the damage that has ended a merge or a regrouping since the last call.
    std::optional<Error> takeDamage() { return m_upkeep.takeDamage(); }

private:
    const SqliteStoreOptions& m_options;
    Workspace& m_workspace;
    segments::Upkeep m_upkeep;
    LoadGauge m_load;
    Time m_noStepBefore;
};

} // namespace ringmaster
