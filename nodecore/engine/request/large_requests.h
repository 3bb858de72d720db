// SPDX-License-Identifier: GPL-3.0-or-later
// Admission control for large requests. Limits the memory that requests in flight hold, and how long the
// node's thread works on large requests before it serves others.
//
// A request holds a few copies of its key's siblings. A large request waits in a queue until there is enough
// memory, or until its deadline; small requests do not wait. The size is known in advance only if this node
// is a replica of the key. On other nodes it becomes known with the first reply; see grow().
//
// Single-threaded. Must outlive its permits.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/key.h"

#include <functional>
#include <list>
#include <optional>
#include <utility>

namespace ringmaster {

class LargeRequests {
public:
    // Sizes are bytes of encoded sibling sets.
    struct Limits {
        qsizetype smallBelow = 16 * 1024; // smaller requests are neither counted nor queued
        // All large requests in flight together; a single request may exceed it. Less than a link's send
        // queue (16 MiB), so that a replica can always queue its answer.
        qsizetype maxInFlight = 15 * 1024 * 1024;
        Duration maxTurnTime =
            std::chrono::milliseconds(5); // work on large requests in one turn of the thread
        // Limit including requests whose size was not known in advance; also limits the bodies in the queue.
        qsizetype maxUnforeseen = 64 * 1024 * 1024;
    };
    static constexpr Duration turnPause = std::chrono::milliseconds(1); // between two turns

    // Reserves memory for one request until it is destroyed.
    class Permit {
    public:
        Permit() = default; // for a small request: reserves nothing
        Permit(Permit&& other) noexcept
            : m_owner(std::exchange(other.m_owner, nullptr))
            , m_bytes(std::exchange(other.m_bytes, 0))
        {}
        Permit& operator=(Permit&& other) noexcept
        {
            std::swap(m_owner, other.m_owner);
            std::swap(m_bytes, other.m_bytes);
            return *this;
        }
        ~Permit()
        {
            if (m_owner)
                m_owner->release(m_bytes);
        }
        bool isLarge() const { return m_owner != nullptr; }

    private:
        friend class LargeRequests;
        LargeRequests* m_owner = nullptr;
        qsizetype m_bytes = 0;
    };
    // Called exactly once. nullopt: the deadline passed in the queue, or the queue was full; refuse the
    // request.
    using Begin = std::function<void(std::optional<Permit>)>;

    // sizeOf: bytes that this node stores for a key; 0 if unknown.
    LargeRequests(const Clock& clock, Timers& timers, std::function<qsizetype(const Key&)> sizeOf,
                  Limits limits)
        : m_clock(clock)
        , m_timers(timers)
        , m_sizeOf(std::move(sizeOf))
        , m_limits(limits)
    {}
    LargeRequests(const LargeRequests&) = delete;
    LargeRequests& operator=(const LargeRequests&) = delete;

    // Calls begin now or later. bodyBytes: size of the request's own value.
    template <class Callback>
    void admit(const Key& key, qsizetype bodyBytes, MonoTime deadline, Callback begin)
    {
        if (!hasTurnTime())
            return enqueue({key, bodyBytes, std::nullopt, deadline, std::move(begin)});
        const MonoTime before = m_clock.now();
        const qsizetype bytes = m_sizeOf(key) + bodyBytes; // sizeOf may read a large value from disk
        if (bytes < m_limits.smallBelow)
            return begin(std::optional(Permit()));
        if (m_queue.empty() && fits(bytes))
            begin(std::optional(reserve(bytes)));
        else
            enqueue({key, bodyBytes, bytes, deadline, std::move(begin)});
        addTurnTime(m_clock.now() - before);
    }

    // True if admit() would begin the request at once, with a permit that reserves nothing.
    [[nodiscard]] bool isSmall(const Key& key, qsizetype bodyBytes, MonoTime now)
    {
        if (!hasTurnTime() || bodyBytes >= m_limits.smallBelow)
            return false;
        if (m_sizeOf(key) + bodyBytes < m_limits.smallBelow)
            return true;
        addTurnTime(m_clock.now() - now);
        return false;
    }
    // For callers that look a key up themselves: ask before, and report the time if the key was large.
    bool hasTurnTime() const { return m_turnTime < m_limits.maxTurnTime; }
    void addTurnTime(Duration time);

    // Call when the request turns out to hold this many bytes. False: over the limit, the caller must end it.
    [[nodiscard]] bool grow(Permit& permit, qsizetype bytes);

    qsizetype held() const { return m_held; }
    size_t waiting() const { return m_queue.size(); }

private:
    struct Waiting {
        Key key;
        qsizetype bodyBytes = 0;
        std::optional<qsizetype> bytes; // nullopt: not determined yet
        MonoTime deadline;
        Begin begin;
    };

    bool fits(qsizetype bytes) const { return m_held == 0 || m_held + bytes <= m_limits.maxInFlight; }
    Permit reserve(qsizetype bytes);
    void release(qsizetype bytes);
    void enqueue(Waiting request);
    void nextTurn();
    void beginWaiting(MonoTime now);
    void wakeAt(MonoTime due);

    const Clock& m_clock;
    Timers& m_timers;
    std::function<qsizetype(const Key&)> m_sizeOf;
    Limits m_limits;
    qsizetype m_held = 0;
    Duration m_turnTime{0}; // spent on large requests since the turn began
    std::list<Waiting> m_queue;
    qsizetype m_queuedBodyBytes = 0;
    TimerId m_timer{};
    MonoTime m_due;
};

} // namespace ringmaster
