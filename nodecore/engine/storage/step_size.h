// SPDX-License-Identifier: GPL-3.0-or-later
// How many entries a background task reads in one step.
//
// A fixed size would bound the task's rate: the more the clients write in one turn of the engine, the fewer
// turns the task gets. So a step reads several times as many entries as have arrived during the step before.
#pragma once

#include <QtGlobal>

#include <algorithm>

namespace ringmaster {

class StepSize {
public:
    // Bounds the memory of a step, and its time on the engine's thread.
    static constexpr int most = 8192;

    explicit StepSize(int least)
        : m_least(least)
        , m_entries(least)
    {}

    // Call one of these before each step. arrivals: a running total of the entries that were written.
    void beginAfterRest(quint64 arrivals)
    {
        m_arrivals = arrivals;
        m_entries = m_least;
    }
    void beginNext(quint64 arrivals)
    {
        constexpr quint64 entriesPerArrival = 4;
        const quint64 wanted = entriesPerArrival * (arrivals - m_arrivals);
        m_entries = std::max(m_least, static_cast<int>(std::min(wanted, quint64{most})));
        m_arrivals = arrivals;
    }

    int entries() const { return m_entries; }

private:
    int m_least;
    int m_entries;
    quint64 m_arrivals = 0;
};

} // namespace ringmaster
