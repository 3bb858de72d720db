// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/settler.h"

#include <climits>

namespace ringmaster {

namespace {

constexpr int settledPerStep = 200;
constexpr std::chrono::milliseconds betweenSettleSteps{4};

} // namespace

Settler::Settler(Memtable& memtable, Pace pace)
    : m_memtable(memtable)
    , m_pace(pace)
{
    m_nextStep.setSingleShot(true);
    m_nextStep.setTimerType(Qt::PreciseTimer);
    m_nextStep.callOnTimeout([this] { settle(settledPerStep); });
}

void Settler::foldEnded(quint64 seq)
{
    m_memtable.markFolded(seq);
    settle(settledPerStep);
}

void Settler::committed(const std::vector<PendingBatch>& batches)
{
    qsizetype entries = 0;
    for (const PendingBatch& batch : batches)
        entries += 2 * std::ssize(batch.changes) + batch.bytes / qsizetype{sizeof(Memtable::Entry)};
    settle(static_cast<int>(entries));
}

void Settler::settle(int entries)
{
    const bool areSomeLeft = m_memtable.settle(m_pace == Pace::InSteps ? entries : INT_MAX);
    m_memtable.trim();
    if (areSomeLeft && !m_nextStep.isActive())
        m_nextStep.start(betweenSettleSteps);
}

} // namespace ringmaster
