// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/large_requests.h"

#include <algorithm>

namespace ringmaster {

LargeRequests::Permit LargeRequests::reserve(qsizetype bytes)
{
    Permit permit;
    if (bytes >= m_limits.smallBelow) {
        m_held += bytes;
        permit.m_owner = this;
        permit.m_bytes = bytes;
    }
    return permit;
}

bool LargeRequests::grow(Permit& permit, qsizetype bytes)
{
    if (bytes < m_limits.smallBelow || bytes <= permit.m_bytes)
        return true;
    const qsizetype more = bytes - permit.m_bytes;
    if (m_held > permit.m_bytes && m_held + more > m_limits.maxUnforeseen)
        return false;
    m_held += more;
    permit.m_owner = this;
    permit.m_bytes = bytes;
    return true;
}

void LargeRequests::release(qsizetype bytes)
{
    m_held -= bytes;
    if (!m_queue.empty())
        wakeAt(m_clock.now());
}

void LargeRequests::enqueue(Waiting request)
{
    if (m_queuedBodyBytes + request.bodyBytes > m_limits.maxUnforeseen)
        return request.begin(std::nullopt);
    m_queuedBodyBytes += request.bodyBytes;
    wakeAt(request.deadline);
    m_queue.push_back(std::move(request));
}

void LargeRequests::nextTurn()
{
    m_timer = {};
    m_turnTime = Duration{0};
    const MonoTime now = m_clock.now();
    beginWaiting(now);
    addTurnTime(m_clock.now() - now);
    const auto first =
        std::min_element(m_queue.begin(), m_queue.end(),
                         [](const Waiting& a, const Waiting& b) { return a.deadline < b.deadline; });
    if (first != m_queue.end())
        wakeAt(first->deadline);
}

void LargeRequests::beginWaiting(MonoTime now)
{
    bool isBlocked = false; // a large request did not fit; later large requests must not overtake it
    for (auto next = m_queue.begin(); next != m_queue.end();) {
        if (m_clock.now() - now >= m_limits.maxTurnTime)
            return;
        const auto request = next++;
        const bool isOver = request->deadline <= now;
        if (!isOver && !request->bytes)
            request->bytes = m_sizeOf(request->key) + request->bodyBytes;
        if (!isOver && *request->bytes >= m_limits.smallBelow) {
            isBlocked = isBlocked || !fits(*request->bytes);
            if (isBlocked)
                continue;
        }
        // Erase it first: begin() may queue other requests.
        const Waiting ready = std::move(*request);
        m_queue.erase(request);
        m_queuedBodyBytes -= ready.bodyBytes;
        ready.begin(isOver ? std::nullopt : std::optional(reserve(*ready.bytes)));
    }
}

// Requests that remain when the time of this turn is spent are processed in the next turn.
void LargeRequests::addTurnTime(Duration time)
{
    m_turnTime += time;
    if (m_turnTime >= m_limits.maxTurnTime)
        wakeAt(m_clock.now() + turnPause);
}

void LargeRequests::wakeAt(MonoTime due)
{
    if (m_timer != TimerId{} && m_due <= due)
        return;
    m_timers.cancel(m_timer);
    m_due = due;
    m_timer = m_timers.startAt(due, [this] { nextTurn(); });
}

} // namespace ringmaster
