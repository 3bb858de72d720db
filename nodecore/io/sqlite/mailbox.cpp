// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/mailbox.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Limits the size of a group, because its commit is one blob in memory and one row on disk.
constexpr qsizetype maxGroupBytes = qsizetype{4} << 20;
// From this size on, the bytes cost more than the commit.
constexpr qsizetype worthwhileGroupBytes = qsizetype{64} << 10;

} // namespace

bool Mailbox::enqueue(PendingBatch batch)
{
    const auto objects = std::ranges::count_if(batch.changes, [](const PendingChange& each) {
        const bool isVote = each.change.area == areaOf(SideTable::Votes) && each.change.next.present;
        return isSlot(each.change.area) || isVote; // a client waits for either
    });
    const std::scoped_lock lock(m_mutex);
    const bool hadGroup = hasAwaitedGroup();
    if (m_queue.empty() || m_queue.back().bytes + batch.bytes > maxGroupBytes)
        m_queue.emplace_back();
    m_queue.back().bytes += batch.bytes;
    m_queue.back().objects += static_cast<int>(objects);
    m_queue.back().batches.push_back(std::move(batch));
    return !hadGroup && hasAwaitedGroup();
}

bool Mailbox::hasAwaitedGroup() const
{
    return !m_queue.empty() && (m_queue.size() > 1 || m_queue.front().objects >= m_awaitedObjects ||
                                m_queue.front().bytes >= worthwhileGroupBytes);
}

void Mailbox::await(Goal goal)
{
    if (goal.objects == 0 || goal.until <= std::chrono::steady_clock::now())
        return;
    std::unique_lock lock(m_mutex);
    m_awaitedObjects = goal.objects;
    m_changed.wait_until(lock, goal.until, [this] { return m_stopping || hasAwaitedGroup(); });
    m_awaitedObjects = 0;
}

std::vector<WriterEvent> Mailbox::takeEvents()
{
    const std::scoped_lock lock(m_mutex);
    m_awake = false;
    return std::exchange(m_events, {});
}

std::vector<PendingBatch> Mailbox::takeQueueAndResume()
{
    std::vector<PendingBatch> taken;
    const std::scoped_lock lock(m_mutex);
    for (Group& group : m_queue)
        std::move(group.batches.begin(), group.batches.end(), std::back_inserter(taken));
    m_queue.clear();
    m_openFailures = std::max(0, m_openFailures - 1);
    m_changed.notify_one();
    return taken;
}

void Mailbox::stop()
{
    const std::scoped_lock lock(m_mutex);
    m_stopping = true;
    m_changed.notify_one();
}

Mailbox::Taken Mailbox::take(std::optional<std::chrono::milliseconds> atMost)
{
    std::unique_lock lock(m_mutex);
    const auto ready = [this] { return m_stopping || m_isInterrupted || (!isStalled() && !m_queue.empty()); };
    if (atMost)
        m_changed.wait_for(lock, *atMost, ready);
    else
        m_changed.wait(lock, ready);
    m_isInterrupted = false;
    Taken taken;
    if (isStalled() || m_queue.empty()) {
        taken.stopping = m_stopping;
        return taken;
    }
    taken.batches = std::move(m_queue.front().batches);
    taken.objects = m_queue.front().objects;
    taken.bytes = m_queue.front().bytes;
    m_queue.pop_front();
    return taken;
}

void Mailbox::putBack(Taken taken)
{
    const std::scoped_lock lock(m_mutex);
    m_queue.push_front({.batches = std::move(taken.batches), .bytes = taken.bytes, .objects = taken.objects});
}

void Mailbox::interrupt()
{
    const std::scoped_lock lock(m_mutex);
    m_isInterrupted = true;
    m_changed.notify_one();
}

void Mailbox::post(WriterEvent event)
{
    bool sleeping = false;
    {
        const std::scoped_lock lock(m_mutex);
        m_openFailures += event.kind == WriterEvent::Kind::Failed ? 1 : 0;
        m_events.push_back(std::move(event));
        sleeping = !std::exchange(m_awake, true);
    }
    if (sleeping)
        m_wake();
}

} // namespace ringmaster
