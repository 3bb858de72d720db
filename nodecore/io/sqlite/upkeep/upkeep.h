// SPDX-License-Identifier: GPL-3.0-or-later
// The writer's background work on segments: one merge at a time, and between merges a regrouping of a table.
//
// Under load the work keeps pace with the writes, so that its cost is spread evenly over all commits. Damage
// ends only the work that meets it. Used by the writer's thread.
#pragma once

#include "nodecore/io/sqlite/tables/write_ahead_log.h"
#include "nodecore/io/sqlite/upkeep/merge.h"
#include "nodecore/io/sqlite/upkeep/regrouping.h"
#include "nodecore/io/sqlite/upkeep/upkeep_pacer.h"

namespace ringmaster::segments {

class Upkeep {
public:
    struct Sizes {
        qint64 stepBytes = 0; // about how much one transaction reads
        qint64 tableStripeBytes = 0;
    };

    // All references must outlive this object.
    Upkeep(Editor& editor, WriteAheadLog& log, Sizes sizes)
        : m_editor(editor)
        , m_log(log)
        , m_stepBytes(sizes.stepBytes)
        , m_tableStripeBytes(sizes.tableStripeBytes)
        , m_pacer(sizes.stepBytes)
    {}

    // Looks for a merge that is due. Call this when runs were added or the space has changed.
    void review(Space space);
    // One commit has written or deleted this much.
    void addLoad(qint64 bytes);

    bool hasWork() const { return m_merge || m_regrouping; }
    // True if the last review may have put off a merge.
    bool hasSlack() const { return m_space.slackBytes > 0; }
    // True if the work has fallen behind the load.
    bool isDue(int stepsSinceCommit) const;
    // Runs one transaction; hasWork() must be true. After an error nothing has changed.
    [[nodiscard]] Result<void> step();
    // Returns the damage that has ended a merge or a regrouping since the last call.
    std::optional<Error> takeDamage() { return std::exchange(m_damage, std::nullopt); }

private:
    Result<void> merge();
    Result<void> regroup();
    Result<void> transact(const std::function<Result<StepCost>()>& work);

    Editor& m_editor;
    WriteAheadLog& m_log;
    const qint64 m_stepBytes;
    const qint64 m_tableStripeBytes;
    UpkeepPacer m_pacer;
    std::optional<MergePlan> m_merge;
    std::optional<Regrouping> m_regrouping; // never beside a merge
    Space m_space;
    std::optional<Error> m_damage;
    bool m_mayRegroup = true; // until that meets damage
};

} // namespace ringmaster::segments
