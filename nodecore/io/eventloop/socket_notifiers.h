// SPDX-License-Identifier: GPL-3.0-or-later
// The enabled QSocketNotifiers of a thread, for an event dispatcher. Supports those for reading and for
// writing, on descriptors that epoll(7) accepts: not on regular files.
//
// The notifiers have a Poller of their own, because a stream may watch the same descriptor. Single-threaded.
#pragma once

#include "nodecore/io/os/poller.h"

#include <unordered_map>

namespace ringmaster {

class SocketNotifiers final : public Poller::Watcher {
public:
    // REQUIRES: nobody else uses the poller.
    explicit SocketNotifiers(std::shared_ptr<Poller> poller)
        : m_poller(std::move(poller))
    {}

    // Logs a warning if the notifier cannot be watched, or if it displaces another one.
    void add(QSocketNotifier* notifier);
    // Call this before the notifier's descriptor is closed.
    void remove(QSocketNotifier* notifier);

    // The owner watches this descriptor for reading, with this object as the watcher.
    int descriptor() const { return m_poller->descriptor(); }

private:
    // The notifiers of one descriptor.
    struct Pair final : Poller::Watcher {
        QSocketNotifier* reading = nullptr;
        QSocketNotifier* writing = nullptr;

        void readable() override;
        void writable() override;
    };

    void readable() override;
    void writable() override {}
    QSocketNotifier* find(int descriptor, QSocketNotifier::Type type) const;
    bool set(int descriptor, QSocketNotifier::Type type, QSocketNotifier* notifier);

    const std::shared_ptr<Poller> m_poller;
    std::unordered_map<int, Pair> m_byDescriptor;
};

} // namespace ringmaster
