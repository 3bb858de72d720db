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
    const int descriptor = static_cast<int>(notifier->socket());
    if (QSocketNotifier* const other = find(descriptor, notifier->type())) {
        qWarning("Descriptor %d has two notifiers of one type.", descriptor);
        remove(other);
    }
    if (notifier->type() == QSocketNotifier::Exception || !set(descriptor, notifier->type(), notifier))
        qWarning("The event loop cannot watch descriptor %d.", descriptor);
}

void SocketNotifiers::remove(QSocketNotifier* notifier)
{
    const int descriptor = static_cast<int>(notifier->socket());
    if (find(descriptor, notifier->type()) == notifier)
        set(descriptor, notifier->type(), nullptr);
}

QSocketNotifier* SocketNotifiers::find(int descriptor, QSocketNotifier::Type type) const
{
    const auto found = m_byDescriptor.find(descriptor);
    if (found == m_byDescriptor.end() || type == QSocketNotifier::Exception)
        return nullptr;
    return type == QSocketNotifier::Read ? found->second.reading : found->second.writing;
}

bool SocketNotifiers::set(int descriptor, QSocketNotifier::Type type, QSocketNotifier* notifier)
{
    Pair& pair = m_byDescriptor[descriptor];
    (type == QSocketNotifier::Read ? pair.reading : pair.writing) = notifier;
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
