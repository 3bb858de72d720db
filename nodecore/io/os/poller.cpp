// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/poller.h"

#include <algorithm>
#include <array>
#include <climits>
#include <sys/epoll.h>
#include <unistd.h>

namespace ringmaster {

namespace {

// Further events wait for the next turn; the kernel reports them in rotation.
constexpr int eventsPerTurn = 1024;

thread_local std::weak_ptr<Poller> pollerOfThisThread;

} // namespace

Poller::Poller(int epoll)
    : m_epoll(epoll)
{}

Poller::~Poller()
{
    m_notifier.reset();
    ::close(m_epoll);
}

std::shared_ptr<Poller> Poller::create()
{
    const int epoll = ::epoll_create1(EPOLL_CLOEXEC);
    return epoll < 0 ? nullptr : std::shared_ptr<Poller>(new Poller(epoll));
}

void Poller::shareOnThisThread()
{
    pollerOfThisThread = weak_from_this();
}

std::shared_ptr<Poller> Poller::ofThisThread()
{
    if (std::shared_ptr<Poller> shared = pollerOfThisThread.lock())
        return shared;
    std::shared_ptr<Poller> poller = create();
    if (!poller)
        return nullptr;
    poller->m_notifier = std::make_unique<QSocketNotifier>(poller->m_epoll, QSocketNotifier::Read);
    QObject::connect(poller->m_notifier.get(), &QSocketNotifier::activated, [self = poller.get()] {
        self->collect(std::chrono::milliseconds(0));
        self->report();
    });
    poller->shareOnThisThread();
    return poller;
}

bool Poller::watch(int descriptor, Interest interest, Watcher& watcher)
{
    const auto index = static_cast<size_t>(descriptor);
    if (index >= m_watches.size())
        m_watches.resize(index + 1);
    const Interest before = std::exchange(m_watches[index].interest, interest);
    m_watches[index].watcher = &watcher;
    m_watches[index].generation += interest == Interest{} ? 1 : 0;
    if (interest == before)
        return true;
    // epoll reports errors even without any interest, so such a descriptor must leave it.
    const int operation = interest == Interest{} ? EPOLL_CTL_DEL
                          : before == Interest{} ? EPOLL_CTL_ADD
                                                 : EPOLL_CTL_MOD;
    epoll_event wanted{.events = (interest.reading ? EPOLLIN : 0U) | (interest.writing ? EPOLLOUT : 0U),
                       .data = {.u64 = index}};
    return ::epoll_ctl(m_epoll, operation, descriptor, &wanted) == 0;
}

void Poller::collect(std::optional<std::chrono::milliseconds> atMost)
{
    const int timeout = atMost ? static_cast<int>(std::clamp<qint64>(atMost->count(), 0, INT_MAX)) : -1;
    std::array<epoll_event, eventsPerTurn> events;
    int count = ::epoll_wait(m_epoll, events.data(), eventsPerTurn, timeout);
    // The wait also fails when a stopped process continues. Its input must then come before its overdue
    // timers.
    if (count < 0)
        count = ::epoll_wait(m_epoll, events.data(), eventsPerTurn, 0);
    for (int i = 0; i < count; ++i) {
        const epoll_event& event = events[static_cast<size_t>(i)];
        const auto has = [&event](quint32 flag) {
            return (event.events & (flag | EPOLLERR | EPOLLHUP)) != 0;
        };
        m_ready.push_back({event.data.u64,
                           m_watches[event.data.u64].generation,
                           {.reading = has(EPOLLIN), .writing = has(EPOLLOUT)}});
    }
}

Poller::Interest Poller::interestIn(const Ready& ready) const
{
    const Watch& watch = m_watches[ready.descriptor];
    return watch.generation == ready.generation ? watch.interest : Interest{};
}

bool Poller::report()
{
    if (m_ready.empty())
        return false;
    const std::shared_ptr<Poller> self = shared_from_this(); // a callback may destroy the last user
    while (!m_ready.empty()) {
        const Ready ready = m_ready.front();
        m_ready.pop_front();
        if (ready.conditions.reading && interestIn(ready).reading)
            m_watches[ready.descriptor].watcher->readable();
        if (ready.conditions.writing && interestIn(ready).writing)
            m_watches[ready.descriptor].watcher->writable();
    }
    return true;
}

} // namespace ringmaster
