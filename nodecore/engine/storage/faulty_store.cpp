// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/faulty_store.h"

#include <algorithm>

namespace ringmaster {

namespace {

QString fullMessage()
{
    return QStringLiteral("The disk is full (an injected fault), so no values are stored. Acknowledged data "
                          "is kept. Remove the fault.");
}

} // namespace

FaultyStore::FaultyStore(Store& under, const Clock& clock)
    : ForwardingStore(under)
    , m_clock(clock)
{}

void FaultyStore::setFault(const DiskFault& fault)
{
    m_fault = fault;
    const MonoTime latest = m_clock.now() + fault.slow;
    for (Held& each : m_held)
        each.due = std::min(each.due, latest);
}

void FaultyStore::write(WriteBatch batch, WriteDone done)
{
    // Writes without a fault are passed on directly, unless a callback would overtake one that is delayed.
    const bool isFaultless = m_fault == DiskFault{} && m_watched == 0 && m_held.empty();
    if (isFaultless) {
        under().write(std::move(batch), std::move(done));
        return;
    }
    ++m_watched;
    // A refused write is passed on as an empty batch, so that its callback runs in order.
    const bool isRefused = m_fault.full && batch.storesValue();
    under().write(isRefused ? WriteBatch{} : std::move(batch),
                  [this, isRefused, done = std::move(done)](Result<void> outcome) mutable {
                      --m_watched;
                      if (isRefused && outcome)
                          outcome = failure(ErrorCode::ReadOnly, fullMessage());
                      finish(std::move(done), std::move(outcome));
                  });
}

void FaultyStore::finish(WriteDone done, Result<void> outcome)
{
    if (m_fault.slow <= Duration{0} && m_held.empty()) {
        if (done)
            done(std::move(outcome));
        return;
    }
    MonoTime due = m_clock.now() + m_fault.slow;
    if (!m_held.empty())
        due = std::max(due, m_held.back().due);
    m_held.push_back({due, std::move(done), std::move(outcome)});
}

void FaultyStore::timePassed()
{
    const MonoTime now = m_clock.now();
    // Handles only the callbacks that were due at the start of the call, so that the loop ends if a callback
    // writes again.
    for (size_t left = m_held.size(); left > 0 && !m_held.empty() && m_held.front().due <= now; --left) {
        const Held next = std::move(m_held.front());
        m_held.pop_front();
        if (next.done)
            next.done(next.outcome);
    }
}

std::optional<MonoTime> FaultyStore::nextDue() const
{
    return m_held.empty() ? std::nullopt : std::optional(m_held.front().due);
}

StoreHealth FaultyStore::health() const
{
    StoreHealth health = under().health();
    if (m_fault.full && health.state == StoreHealth::State::Ok)
        health = {.state = StoreHealth::State::ReadOnly,
                  .reason = fullMessage(),
                  .damage = health.damage,
                  .isInjected = true};
    return health;
}

} // namespace ringmaster
