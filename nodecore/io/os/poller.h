// SPDX-License-Identifier: GPL-3.0-or-later
// Watches descriptors with epoll(7), and is itself one descriptor for an event loop.
//
// With a QSocketNotifier for each socket, Qt passes all descriptors to poll(2) in every turn, so each idle
// connection slows down all others. Here a turn costs only as much as it has events.
#pragma once

#include <QSocketNotifier>

#include <chrono>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace ringmaster {

class Poller final : public std::enable_shared_from_this<Poller> {
public:
    // Each callback is repeated in every turn while its condition holds, and may also come without it. Errors
    // count as both conditions. A callback may change or end any watch.
    class Watcher {
    public:
        virtual void readable() = 0;
        virtual void writable() = 0;

    protected:
        ~Watcher() = default;
    };
    struct Interest {
        bool reading = false;
        bool writing = false;
        friend bool operator==(Interest, Interest) = default;
    };

    // Returns the poller that all users on this thread share; nullptr, with errno set, if there is no
    // descriptor left for it. The thread must have an event loop.
    static std::shared_ptr<Poller> ofThisThread();
    // Returns a poller whose owner calls collect() and report(). Fails like ofThisThread().
    static std::shared_ptr<Poller> create();
    ~Poller();

    // Makes ofThisThread() return this poller from now on.
    void shareOnThisThread();
    // Readable while collect() would find something.
    int descriptor() const { return m_epoll; }

    // Replaces the watch of the descriptor. An empty interest ends it, which must happen before the
    // descriptor is closed. Returns false, with errno set, if the kernel refuses.
    [[nodiscard]] bool watch(int descriptor, Interest interest, Watcher& watcher);
    // Waits until a condition holds or a signal arrives; without atMost, as long as necessary.
    void collect(std::optional<std::chrono::milliseconds> atMost);
    // Calls the watchers of the collected conditions. Returns false if there were none.
    bool report();

private:
    struct Watch {
        Interest interest;
        Watcher* watcher = nullptr;
        quint64 generation = 0; // rises when a watch ends, because the descriptor may then be reused
    };
    struct Ready {
        size_t descriptor = 0;
        quint64 generation = 0;
        Interest conditions;
    };

    explicit Poller(int epoll);
    Interest interestIn(const Ready& ready) const;

    const int m_epoll;
    std::unique_ptr<QSocketNotifier> m_notifier; // null: the owner collects and reports
    std::vector<Watch> m_watches;                // by descriptor
    std::deque<Ready> m_ready;                   // whose watchers have not been called yet
};

} // namespace ringmaster
