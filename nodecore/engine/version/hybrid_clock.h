// SPDX-License-Identifier: GPL-3.0-or-later
// Orders concurrent overwrites, and concurrent renewals: a hybrid logical clock (Kulkarni, Demirbas, Madappa,
// Avva, Leone, "Logical Physical Clocks", OPODIS 2014).
//
// A stamp counts microseconds since 1970. It is above the stamps of all that its write has seen, so it never
// contradicts causality. Unlike the paper's clock, this one keeps running from the latest stamp that it has
// observed. So nodes that exchange their stamps agree within the delay of a message, however far their wall
// clocks are apart.
//
// Stamps only choose the sibling that a reader of one value gets. They remove nothing.
#pragma once

#include "nodecore/base/env/clock.h"

#include <QByteArray>

#include <limits>

namespace ringmaster {

using Stamp = quint64; // 0: none

QByteArray withStamp(QByteArrayView metadata, Stamp stamp);
Stamp stampIn(QByteArrayView metadata);

class HybridClock {
public:
    // clock must outlive this object.
    explicit HybridClock(const Clock& clock)
        : m_clock(clock)
    {}

    Stamp now() { return at(m_clock.now()); }
    Stamp at(MonoTime time);
    // For both, the stamp may come from anybody. The second observes it too, and is the inverse of at().
    void observe(Stamp stamp);
    MonoTime timeOf(Stamp stamp);
    // Returns the stamp of a write that was asked for at `began`, and follows what has the stamp `seen`.
    Stamp stampFor(MonoTime began, Stamp seen);
    // True if the write with the stamp `seen` was asked for so long after `began` that it may be the same
    // client's next one.
    bool isOvertaken(MonoTime began, Stamp seen);
    // True, once, after the clock has leapt. The other nodes should then hear of it.
    bool takeLeap();

private:
    const Clock& m_clock;
    qint64 m_offset = std::numeric_limits<qint64>::min(); // from the monotonic clock; only rises
    qint64 m_offsetAtLeap = 0;
};

} // namespace ringmaster
