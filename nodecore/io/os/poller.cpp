// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/poller.h"

#include <QEvent>

#include <array>
#include <sys/epoll.h>
#include <unistd.h>

namespace ringmaster {

namespace {

// Further events wait for the next turn; the kernel reports them in rotation.
constexpr int eventsPerTurn = 1024;

} // namespace

Poller::Poller(int epoll)
    : QSocketNotifier(epoll, QSocketNotifier::Read)
{}

Poller::~Poller()
{
    setEnabled(false);
    ::close(static_cast<int>(socket()));
}

std::shared_ptr<Poller> Poller::ofThisThread()
{
    thread_local std::weak_ptr<Poller> shared;
    std::shared_ptr<Poller> poller = shared.lock();
    if (poller)
        return poller;
    const int epoll = ::epoll_create1(EPOLL_CLOEXEC);
    if (epoll < 0)
        return nullptr;
    shared = poller = std::shared_ptr<Poller>(new Poller(epoll));
    return poller;
}

bool Poller::watch(int descriptor, Interest interest, Watcher& watcher)
{
    const auto index = static_cast<size_t>(descriptor);
    if (index >= m_watches.size())
        m_watches.resize(index + 1);
    const Interest before = std::exchange(m_watches[index], {interest, &watcher}).interest;
    if (interest == before)
        return true;
    // epoll reports errors even without any interest, so such a descriptor must leave it.
    const int operation = interest == Interest{} ? EPOLL_CTL_DEL
                          : before == Interest{} ? EPOLL_CTL_ADD
                                                 : EPOLL_CTL_MOD;
    epoll_event wanted{.events = (interest.reading ? EPOLLIN : 0U) | (interest.writing ? EPOLLOUT : 0U),
                       .data = {.u64 = index}};
    return ::epoll_ctl(static_cast<int>(socket()), operation, descriptor, &wanted) == 0;
}

void Poller::collect()
{
    std::array<epoll_event, eventsPerTurn> events;
    const int count = ::epoll_wait(static_cast<int>(socket()), events.data(), eventsPerTurn, 0);
    for (int i = 0; i < count; ++i) {
        const epoll_event& event = events[static_cast<size_t>(i)];
        const auto has = [&event](quint32 flag) {
            return (event.events & (flag | EPOLLERR | EPOLLHUP)) != 0;
        };
        m_ready.push_back({event.data.u64, {.reading = has(EPOLLIN), .writing = has(EPOLLOUT)}});
    }
}

bool Poller::event(QEvent* event)
{
    if (event->type() != QEvent::SockAct)
        return QSocketNotifier::event(event);
    const std::shared_ptr<Poller> self = ofThisThread(); // a callback may destroy the last user
    collect();
    while (!m_ready.empty()) {
        const Ready ready = m_ready.front();
        m_ready.pop_front();
        if (ready.conditions.reading && m_watches[ready.descriptor].interest.reading)
            m_watches[ready.descriptor].watcher->readable();
        if (ready.conditions.writing && m_watches[ready.descriptor].interest.writing)
            m_watches[ready.descriptor].watcher->writable();
    }
    return true;
}

} // namespace ringmaster
