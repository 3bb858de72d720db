// SPDX-License-Identifier: GPL-3.0-or-later
// The writer's background work on segments: one merge at a time, and the migration while no merge is due.
//
// Under load the work keeps pace with the writes, so that its cost is spread evenly over all commits. Damage
// ends only the merge or the migration that meets it. Used by the writer's thread.
#pragma once

#include "nodecore/io/sqlite/upkeep/migration.h"
#include "nodecore/io/sqlite/upkeep/upkeep_pacer.h"

namespace ringmaster::segments {

class Upkeep {
public:
    // stepBytes: about how much one transaction reads. All references must outlive this object.
    Upkeep(Connection& connection, Editor& editor, WriteAheadLog& log, qint64 stepBytes)
        : m_connection(connection)
        , m_editor(editor)
        , m_log(log)
        , m_stepBytes(stepBytes)
        , m_pacer(stepBytes)
    {}

    // Lets the migration begin. One that has begun goes on without this.
    void allowMigration() { m_mayMigrate = true; }
    // Looks for a merge that is due. Call this when runs were added or the space has changed.
    void review(Space space);
    // One commit has written or deleted this much.
    void addLoad(qint64 bytes);

    bool hasWork() const { return m_merge || isMigrating(); }
    // True if the last review may have put off a merge.
    bool hasSlack() const { return m_space.slackBytes > 0; }
    // True if the work has fallen behind the load.
    bool isDue(int stepsSinceCommit) const;
    // True if the next step is one of the migration, which may need more space than it frees.
    bool mayGrow() const { return !m_merge; }
    // Runs one transaction; hasWork() must be true. After an error nothing has changed.
    [[nodiscard]] Result<void> step();
    // Returns the damage that has ended a merge or the migration since the last call.
    std::optional<Error> takeDamage() { return std::exchange(m_damage, std::nullopt); }

private:
    bool isMigrating() const;
    Result<void> merge();
    Result<void> migrate();
    Result<void> transact(const std::function<Result<StepCost>()>& work);

    Connection& m_connection;
    Editor& m_editor;
    WriteAheadLog& m_log;
    const qint64 m_stepBytes;
    UpkeepPacer m_pacer;
    std::optional<MergePlan> m_merge;
    Space m_space;
    std::optional<Error> m_damage;
    bool m_mayMigrate = false;
    bool m_hasDamagedRows = false;
};

} // namespace ringmaster::segments
