// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/blocking_calls.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace ringmaster {

struct BlockingCalls::Shared {
    // Waits for a job. Returns an empty one if the owner is gone and no job is left.
    Job takeJob()
    {
        std::unique_lock lock(mutex);
        changed.wait(lock, [this] { return !jobs.empty() || receiver == nullptr; });
        if (jobs.empty())
            return {};
        Job job = std::move(jobs.front());
        jobs.pop_front();
        return job;
    }

    std::mutex mutex; // guards the other members
    std::condition_variable changed;
    std::deque<Job> jobs;
    QObject* receiver = nullptr; // null when the owner is gone
};

void BlockingCalls::Mailbox::post(std::function<void()> function) const
{
    const std::lock_guard lock(m_shared->mutex);
    if (m_shared->receiver)
        QMetaObject::invokeMethod(m_shared->receiver, std::move(function), Qt::QueuedConnection);
}

BlockingCalls::BlockingCalls()
{
    m_mailbox.m_shared = std::make_shared<Shared>();
    m_mailbox.m_shared->receiver = &m_receiver;
    std::thread([shared = m_mailbox.m_shared] {
        while (const Job job = shared->takeJob())
            job();
    }).detach();
}

BlockingCalls::~BlockingCalls()
{
    Shared& shared = *m_mailbox.m_shared;
    const std::lock_guard lock(shared.mutex);
    shared.receiver = nullptr;
    shared.changed.notify_one();
}

void BlockingCalls::run(Job job)
{
    Shared& shared = *m_mailbox.m_shared;
    const std::lock_guard lock(shared.mutex);
    shared.jobs.push_back(std::move(job));
    shared.changed.notify_one();
}

} // namespace ringmaster
