// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/bare_ring/journal.h"

#include "nodecore/io/os/crowding.h"
#include "tests/bench/bare_ring/system_call.h"

#include <fcntl.h>
#include <sys/eventfd.h>
#include <thread>
#include <unistd.h>
#include <utility>

namespace ringmaster::bare {

namespace {

constexpr off_t pageBytes = 4096;
constexpr off_t fileBytes = 2048 * pageBytes;

} // namespace

Journal::Journal(const std::string& path)
    : m_file(checked(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL, 0600), "open"))
    , m_wake(checked(::eventfd(0, 0), "eventfd"))
{
    const std::array<char, pageBytes> zeros = {};
    for (off_t at = 0; at < fileBytes; at += pageBytes)
        checked(::pwrite(m_file, zeros.data(), zeros.size(), at), "pwrite");
    checked(::fsync(m_file), "fsync");
    std::thread([this] { run(); }).detach();
}

void Journal::submit(const std::vector<Message>& writes)
{
    std::unique_lock lock(m_mutex);
    m_waiting.insert(m_waiting.end(), writes.begin(), writes.end());
    const bool isEnough = std::ssize(m_waiting) >= m_awaited;
    lock.unlock();
    if (isEnough)
        m_submitted.notify_one();
}

// Waits like Mailbox::await() and Mailbox::take().
std::vector<Message> Journal::takeGroup(CommitPacer::Goal goal)
{
    std::unique_lock lock(m_mutex);
    const auto isEnough = [this] { return std::ssize(m_waiting) >= m_awaited; };
    const auto await = [&](int writes, CommitPacer::Time until) {
        m_awaited = writes;
        if (until > CommitPacer::Time::clock::now())
            m_submitted.wait_until(lock, until, isEnough);
    };
    if (goal.until > goal.pauseEnds)
        await(goal.objects, goal.until);
    await(CommitPacer::enoughObjects, goal.pauseEnds);
    m_awaited = 1;
    m_submitted.wait(lock, isEnough);
    return std::exchange(m_waiting, {});
}

std::vector<Message> Journal::takeDurable()
{
    eventfd_t wakes = 0;
    checked(::eventfd_read(m_wake, &wakes), "eventfd_read");
    const std::scoped_lock lock(m_mutex);
    return std::exchange(m_durable, {});
}

void Journal::run()
{
    CommitPacer pacer;
    Crowding crowding;
    for (off_t at = 0;;) {
        const std::vector<Message> group = takeGroup(pacer.goal());
        const auto now = CommitPacer::Time::clock::now();
        pacer.commitBegins(static_cast<int>(group.size()), now, crowding.at(now));
        const off_t bytes =
            checked(::pwrite(m_file, group.data(), group.size() * sizeof(Message), at), "pwrite");
        checked(::fdatasync(m_file), "fdatasync");
        at = (at + bytes + pageBytes - 1) / pageBytes * pageBytes % fileBytes;

        std::unique_lock lock(m_mutex);
        m_durable.insert(m_durable.end(), group.begin(), group.end());
        lock.unlock();
        checked(::eventfd_write(m_wake, 1), "eventfd_write");
    }
}

} // namespace ringmaster::bare
