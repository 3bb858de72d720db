// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/upkeep/upkeep.h"

#include <algorithm>

namespace ringmaster::segments {

namespace {

// Bytes that a merge reads for each byte of the load, times its urgency. Steady overwrites need 3.
constexpr double mergePace = 4;
constexpr double mostUrgency = 4;
// What any transaction writes: the manifest, inner pages, and the list of free pages.
constexpr qint64 bytesPerTransaction = 32 * 1024;

} // namespace

void Upkeep::review(Space space)
{
    m_space = space;
    const Manifest& manifest = m_editor.manifest();
    if (!m_merge || !isMerging(*manifest.stripes[m_merge->stripe])) {
        m_regrouping =
            space.isScarce || !m_mayRegroup ? std::nullopt : chooseRegrouping(manifest, m_tableStripeBytes);
        m_merge = m_regrouping ? std::nullopt : chooseMerge(manifest, space);
    }
    if (!hasWork())
        m_pacer.clear();
}

void Upkeep::addLoad(qint64 bytes)
{
    if (!hasWork())
        return;
    const double pace = m_merge ? mergePace * std::clamp(m_merge->urgency, 1.0, mostUrgency) : 1;
    m_pacer.owe(static_cast<qint64>(pace * static_cast<double>(bytes)));
}

bool Upkeep::isDue(int stepsSinceCommit) const
{
    return hasWork() && m_pacer.isDue(stepsSinceCommit);
}

// A step needs no sync: if a power failure undoes the step, its inputs are there again.
Result<void> Upkeep::step()
{
    return m_log.setSync(WriteAheadLog::Sync::AtCheckpoints)
        .and_then([this] { return m_merge ? merge() : regroup(); })
        .transform([this] { review(m_space); });
}

Result<void> Upkeep::transact(const std::function<Result<StepCost>()>& work)
{
    StepCost cost{.readBytes = m_stepBytes, .writtenBytes = m_stepBytes}; // if the work fails
    Result<void> done =
        m_editor.transact([&] { return work().transform([&](StepCost found) { cost = found; }); });
    const qint64 logged = cost.writtenBytes + bytesPerTransaction;
    m_log.count({.likely = logged, .atMost = 2 * logged});
    m_pacer.pay(cost.readBytes);
    return done;
}

Result<void> Upkeep::merge()
{
    Result<void> done = transact([this] { return stepMerge(m_editor, *m_merge, m_stepBytes); });
    if (done || done.error().code != ErrorCode::Damaged)
        return done;
    m_damage = done.error();
    return transact([this] {
        abandonMerge(m_editor.editStripe(m_merge->stripe), *m_merge);
        return StepCost();
    });
}

Result<void> Upkeep::regroup()
{
    Result<void> done = transact([this] { return stepRegrouping(m_editor, *m_regrouping); });
    if (done || done.error().code != ErrorCode::Damaged)
        return done;
    m_damage = done.error();
    m_mayRegroup = false;
    return {};
}

} // namespace ringmaster::segments
