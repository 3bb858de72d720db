// SPDX-License-Identifier: GPL-3.0-or-later
// The timers of QObjects, for an event dispatcher. The methods are those of QAbstractEventDispatcher.
//
// Timers of every Qt::TimerType are precise. A timer that is late fires once, and does not catch up.
// Single-threaded.
#pragma once

#include "nodecore/base/env/timers.h"

#include <QAbstractEventDispatcher>

#include <unordered_map>

namespace ringmaster {

class ObjectTimers {
public:
    void add(int id, std::chrono::milliseconds interval, Qt::TimerType type, QObject* object);
    bool remove(int id);
    bool removeAllOf(const QObject* object);
    QList<QAbstractEventDispatcher::TimerInfo> allOf(const QObject* object) const;

    // Both round up, and return zero for a timer that is due. They return nothing if there is no such timer.
    std::optional<std::chrono::milliseconds> timeLeft(int id) const;
    std::optional<std::chrono::milliseconds> timeToNext() const;

    // Sends a QTimerEvent for each timer that is due. Returns false if there was none.
    bool fireDue();

private:
    struct Timer {
        QObject* object = nullptr;
        std::chrono::milliseconds interval = {};
        Qt::TimerType type = Qt::PreciseTimer;
        MonoTime due;
        TimerId queued;
    };

    void enqueue(int id, Timer& timer);
    void fire(int id);

    std::unordered_map<int, Timer> m_byId;
    Timers m_queue;
};

} // namespace ringmaster
