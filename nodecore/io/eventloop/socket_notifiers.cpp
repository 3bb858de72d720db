// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/eventloop/socket_notifiers.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

void activate(QSocketNotifier* notifier)
{
    QEvent event(QEvent::SockAct);
    QCoreApplication::sendEvent(notifier, &event);
}

} // namespace

void SocketNotifiers::Pair::readable()
{
    activate(reading);
}

void SocketNotifiers::Pair::writable()
{
    activate(writing);
}

void SocketNotifiers::add(QSocketNotifier* notifier)
{
    if (!replace(*notifier, notifier))
        qWarning("The event loop cannot watch descriptor %d.", static_cast<int>(notifier->socket()));
}

void SocketNotifiers::remove(QSocketNotifier* notifier)
{
    (void)replace(*notifier, nullptr); // fails if the descriptor is closed, which has ended the watch
}

bool SocketNotifiers::replace(const QSocketNotifier& like, QSocketNotifier* next)
{
    if (like.type() == QSocketNotifier::Exception)
        return false;
    const int descriptor = static_cast<int>(like.socket());
    Pair& pair = m_byDescriptor[descriptor];
    (like.type() == QSocketNotifier::Read ? pair.reading : pair.writing) = next;
    const Poller::Interest interest{.reading = pair.reading != nullptr, .writing = pair.writing != nullptr};
    const bool isWatched = m_poller->watch(descriptor, interest, pair);
    if (interest == Poller::Interest{})
        m_byDescriptor.erase(descriptor);
    return isWatched;
}

void SocketNotifiers::readable()
{
    m_poller->collect(std::chrono::milliseconds(0));
    m_poller->report();
}

} // namespace ringmaster
