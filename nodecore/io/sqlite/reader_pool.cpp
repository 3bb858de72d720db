// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/reader_pool.h"

#include <algorithm>
#include <system_error>
#include <utility>

namespace ringmaster {

ReaderPool::ReaderPool(SideReader::Source source, Later later)
    : m_source(std::move(source))
    , m_later(std::move(later))
{
    if (!m_later)
        m_threads.emplace_back([this] { work(); });
}

ReaderPool::~ReaderPool()
{
    {
        const std::scoped_lock lock(m_mutex);
        m_ends = true;
    }
    m_hasWork.notify_all();
    for (std::thread& thread : m_threads)
        thread.join();
}

void ReaderPool::run(Kind kind, Job job)
{
    if (m_later)
        return m_later([this, job = std::move(job)] { m_later(job(m_simulated)); });
    std::unique_lock lock(m_mutex);
    (kind == Kind::Bulk ? m_bulk : m_urgent).push_back(std::move(job));
    const size_t wanted =
        m_runningUrgent + m_urgent.size() + std::min(m_runningBulk + m_bulk.size(), bulkThreads);
    lock.unlock();
    m_hasWork.notify_one();
    try {
        if (m_threads.size() < std::min(wanted, maxThreads))
            m_threads.emplace_back([this] { work(); });
    } catch (const std::system_error&) {
        return; // The system allows no further thread, so the present ones do the job.
    }
}

void ReaderPool::work()
{
    SideReader reader(m_source);
    for (std::unique_lock lock(m_mutex);;) {
        m_hasWork.wait(lock, [this] { return m_ends || canTakeBulk() || !m_urgent.empty(); });
        if (m_ends)
            return;
        size_t& running = canTakeBulk() ? m_runningBulk : m_runningUrgent;
        std::deque<Job>& queue = canTakeBulk() ? m_bulk : m_urgent;
        Job job = std::move(queue.front());
        queue.pop_front();
        ++running;
        lock.unlock();
        Completion completion = std::exchange(job, nullptr)(reader);
        lock.lock();
        --running;
        m_completions.push_back(std::move(completion));
        if (m_completions.size() == 1) {
            lock.unlock();
            QMetaObject::invokeMethod(
                &m_postbox, [this] { complete(); }, Qt::QueuedConnection);
            lock.lock();
        }
    }
}

void ReaderPool::complete()
{
    std::unique_lock lock(m_mutex);
    const std::vector<Completion> completions = std::exchange(m_completions, {});
    lock.unlock();
    for (const Completion& completion : completions)
        completion();
}

} // namespace ringmaster
