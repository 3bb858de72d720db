// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/reaping/tombstone_ages.h"

#include "nodecore/engine/version/sibling_set.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

namespace ringmaster {

namespace {

constexpr int cohortsPerWait = 256;
constexpr Duration narrowestCohort = std::chrono::milliseconds(100);
// A cohort is used again after 64 waits or more. A tombstone that is still there then waits once more.
constexpr size_t cohortCount = size_t{64} * cohortsPerWait;

} // namespace

TombstoneAges::TombstoneAges(Store& store, const Clock& clock, Duration wait)
    : ForwardingStore(store)
    , m_clock(clock)
    , m_wait(wait)
    , m_cohortMs(static_cast<quint64>(std::max(wait / cohortsPerWait, narrowestCohort) /
                                      std::chrono::milliseconds(1)))
    , m_lastStored(cohortCount, clock.now())
{}

void TombstoneAges::write(WriteBatch batch, WriteDone done)
{
    const auto isNewTombstone = [this](const WriteBatch::ObjectChange& change) {
        return change.bytes && !change.live && health().isReserveLow &&
               !latestObject(change.slot, change.key).value_or(std::nullopt);
    };
    if (!batch.isRestoring && std::ranges::any_of(batch.objects, isNewTombstone)) {
        return under().write({}, [full = Error{ErrorCode::ReadOnly, health().reason},
                                  done = std::move(done)](const Result<void>& stored) {
            if (done)
                done(std::unexpected(stored ? full : stored.error()));
        });
    }
    for (const WriteBatch::ObjectChange& change : batch.objects) {
        if (change.live || !change.bytes)
            continue;
        m_lastStored[cohortOf(change.key, *change.bytes)] = m_clock.now();
        ++m_arrivals;
    }
    under().write(std::move(batch), std::move(done));
}

MonoTime TombstoneAges::dueTime(const Key& key, QByteArrayView set) const
{
    return m_lastStored[cohortOf(key, set)] + m_wait;
}

size_t TombstoneAges::cohortOf(const Key& key, QByteArrayView set) const
{
    qint64 minted = std::numeric_limits<qint64>::min();
    if (const Result<SiblingSet> decoded = SiblingSet::decode(key, set)) {
        for (const Sibling& sibling : decoded->allSiblings())
            minted = std::max(minted, sibling.written.msSinceEpoch);
    }
    return static_cast<quint64>(minted) / m_cohortMs % cohortCount;
}

} // namespace ringmaster
