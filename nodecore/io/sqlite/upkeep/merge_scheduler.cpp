// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/merge_scheduler.h"

namespace ringmaster {

MergeScheduler::MergeScheduler(const SqliteStoreOptions& options, Workspace& workspace)
    : m_options(options)
    , m_workspace(workspace)
    , m_upkeep(*workspace.editor, workspace.log, {options.stepBytes, options.tableStripeBytes})
{
    m_load.assumeHeavy(options.now()); // a node that starts has to catch up
}

void MergeScheduler::addLoad(qsizetype bytes, qint64 bytesToFree)
{
    m_load.add(bytes, m_options.now());
    m_upkeep.addLoad(bytes + bytesToFree);
}

void MergeScheduler::review(Room room)
{
    // Without slack, each fold of overwrites would rewrite all of a small store.
    const qint64 slack = (room == Room::Ample ? 8 : 4) * m_options.foldBytes;
    const bool isBusy = m_load.isHeavy(m_options.now());
    m_upkeep.review(
        {.isScarce = room == Room::Full, .slackBytes = isBusy ? slack / qint64{segments::stripeCount} : 0});
}

bool MergeScheduler::isDue(int stepsInThisTurn, Time lastCommit, Room room) const
{
    if (!canWork())
        return false;
    const bool isUnpaced = room == Room::Full || m_options.now() - lastCommit >= m_options.idleBeforeUpkeep;
    return (isUnpaced && stepsInThisTurn == 0) || m_upkeep.isDue(stepsInThisTurn);
}

Result<void> MergeScheduler::step(Room room)
{
    const Result<void> done = m_upkeep.step();
    if (done) {
        if (!hasWork())
            m_workspace.freePages->recount(room == Room::Full);
        return {};
    }
    if (done.error().code == ErrorCode::ReadOnly)
        m_workspace.log.noteLackOfRoom();
    else if (done.error().code != ErrorCode::Unavailable) // which means that another program has the lock
        return done;
    m_noStepBefore = m_options.now() + m_options.recoveryInterval;
    return {};
}

} // namespace ringmaster
