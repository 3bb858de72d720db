// SPDX-License-Identifier: GPL-3.0-or-later
// Threads that read the database side by side, each with its own connection. They start when they are needed.
// All functions are for the owner's thread, which must run an event loop.
#pragma once

#include "nodecore/io/sqlite/side_reader.h"

#include <QObject>

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace ringmaster {

class ReaderPool {
public:
    static constexpr size_t maxThreads = 16;
    // Bulk work gets this many threads first, and no more, so that neither kind starves the other.
    static constexpr size_t bulkThreads = 8;
    enum class Kind : quint8 { Urgent, Bulk };

    // A job runs on one of the threads. The function that it returns then runs on the owner's.
    using Completion = std::function<void()>;
    using Job = std::function<Completion(SideReader&)>;
    // For simulations, instead of threads: runs a step at some later time, but not after the pool's end.
    using Later = std::function<void(std::function<void()> step)>;

    explicit ReaderPool(SideReader::Source source, Later later = {});
    // Waits for the running jobs. No completion runs any more.
    ~ReaderPool();
    Q_DISABLE_COPY_MOVE(ReaderPool)

    void run(Kind kind, Job job);

private:
    bool canTakeBulk() const { return !m_bulk.empty() && m_runningBulk < bulkThreads; }
    void work();
    void complete();

    const SideReader::Source m_source;
    const Later m_later;
    SideReader m_simulated{m_source};
    std::vector<std::thread> m_threads;
    QObject m_postbox;

    std::mutex m_mutex;
    std::condition_variable m_hasWork;
    // Guarded by m_mutex:
    std::deque<Job> m_urgent;
    std::deque<Job> m_bulk;
    std::vector<Completion> m_completions;
    size_t m_runningUrgent = 0;
    size_t m_runningBulk = 0;
    bool m_ends = false;
};

} // namespace ringmaster
