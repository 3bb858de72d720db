// SPDX-License-Identifier: GPL-3.0-or-later
// Makes groups of writes durable on its own thread, with one pwrite and one fdatasync each. It overwrites a
// file of a fixed size, which is the cheapest way to sync. It forms groups with the real writer's
// CommitPacer. The thread runs until the process ends.
#pragma once

#include "nodecore/io/sqlite/commit_pacer.h"
#include "tests/bench/bare_ring/message.h"

#include <condition_variable>
#include <mutex>
#include <string>
#include <vector>

namespace ringmaster::bare {

class Journal {
public:
    explicit Journal(const std::string& path);

    void submit(const std::vector<Message>& writes);
    // Is readable while takeDurable() has something.
    int descriptor() const { return m_wake; }
    std::vector<Message> takeDurable();

private:
    [[noreturn]] void run();
    std::vector<Message> takeGroup(CommitPacer::Goal goal);

    const int m_file;
    const int m_wake;
    std::mutex m_mutex; // guards the members below
    std::condition_variable m_submitted;
    std::vector<Message> m_waiting;
    int m_awaited = 1; // the thread is woken when this many writes wait
    std::vector<Message> m_durable;
};

} // namespace ringmaster::bare
