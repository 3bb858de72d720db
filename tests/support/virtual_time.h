// SPDX-License-Identifier: GPL-3.0-or-later
// Virtual time and seeded randomness for tests. Events run in the order of their times, without real waiting.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/random.h"

#include <functional>
#include <map>
#include <utility>

namespace ringmaster {

class EventQueue {
public:
    MonoTime now() const { return m_now; }
    // Events with equal times run in the order in which they were added.
    void at(MonoTime when, std::function<void()> event)
    {
        m_events.emplace(Order{when, ++m_last}, std::move(event));
    }
    void after(Duration delay, std::function<void()> event) { at(m_now + delay, std::move(event)); }
    bool isEmpty() const { return m_events.empty(); }
    MonoTime nextTime() const { return m_events.begin()->first.first; }
    // Advances the time to the next event and runs it. The queue must not be empty.
    void runNext();
    // watcher: called after each event.
    void watch(std::function<void()> watcher) { m_watcher = std::move(watcher); }
    // The number of events run so far. It identifies a step when a run is repeated.
    quint64 eventsRun() const { return m_ran; }
    // Advances the time by one nanosecond and returns it: like a real clock, it never returns the same time
    // twice.
    MonoTime readClock() { return m_now = m_now + std::chrono::nanoseconds(1); }
    // Advances the time without running events.
    void advanceTo(MonoTime when) { m_now = std::max(m_now, when); }
    void runFor(Duration duration);
    // Runs events until condition returns true. Returns false if the limit is reached first.
    [[nodiscard]] bool runUntil(const std::function<bool()>& condition, Duration limit);

private:
    using Order = std::pair<MonoTime, quint64>;
    std::map<Order, std::function<void()>> m_events;
    std::function<void()> m_watcher;
    quint64 m_last = 0;
    quint64 m_ran = 0;
    MonoTime m_now;
};

class VirtualClock final : public Clock {
public:
    explicit VirtualClock(EventQueue& queue)
        : m_queue(queue)
    {}
    MonoTime now() const override { return m_queue.readClock() + m_base; }
    // Sets the time that this clock shows at queue time 0: the uptime of its machine.
    void beginAt(Duration base) { m_base = base; }
    // Converts a time of this clock to queue time.
    MonoTime onQueue(MonoTime shown) const { return {shown.sinceStart - m_base}; }
    WallTime wallNow() const override;
    // Shifts the wall clock; the monotonic clock is unaffected.
    void jump(std::chrono::milliseconds by) { m_offset += by; }

private:
    EventQueue& m_queue;
    Duration m_base{0};
    std::chrono::milliseconds m_offset{0};
};

// SplitMix64, which gives the same sequence on every platform.
class SeededRandom final : public Random {
public:
    explicit SeededRandom(quint64 seed)
        : m_state(seed)
    {}
    quint64 next() override;
    // True with probability p.
    bool chance(double p) { return static_cast<double>(next() >> 11) < p * 9007199254740992.0; }
    // Uniform in [low, high).
    Duration between(Duration low, Duration high)
    {
        return low + Duration(static_cast<qint64>(below(static_cast<quint64>((high - low).count()))));
    }

private:
    quint64 m_state;
};

} // namespace ringmaster
