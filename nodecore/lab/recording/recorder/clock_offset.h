// SPDX-License-Identifier: GPL-3.0-or-later
// Relates a node's monotonic clock to the recorder's. Pure.
//
// A node reads its clock between the moment the recorder asks and the moment the answer arrives, so each
// answer bounds the offset from both sides (Cristian, "Probabilistic clock synchronization", 1989). The
// bounds of all answers are intersected.
#pragma once

#include "nodecore/lab/recording/recording.h"

namespace ringmaster {

struct ClockReading {
    recording::Time asked;    // by the recorder's clock
    recording::Time answered; // likewise
    recording::Time nodeTime;
};

class ClockOffset {
public:
    explicit ClockOffset(const ClockReading& reading)
        : m_least(reading.asked - reading.nodeTime)
        , m_most(reading.answered - reading.nodeTime)
    {}

    // Returns false and changes nothing if the reading contradicts the earlier ones: the clocks have drifted
    // apart, or the node's machine has restarted.
    [[nodiscard]] bool narrow(const ClockReading& reading)
    {
        const ClockOffset other(reading);
        if (other.m_least > m_most || other.m_most < m_least)
            return false;
        m_least = std::max(m_least, other.m_least);
        m_most = std::min(m_most, other.m_most);
        return true;
    }

    // The result is wrong by at most uncertainty().
    recording::Time toRecorder(recording::Time nodeTime) const { return nodeTime + m_least + uncertainty(); }
    recording::Time uncertainty() const { return (m_most - m_least + recording::Time(1)) / 2; }

private:
    recording::Time m_least;
    recording::Time m_most;
};

} // namespace ringmaster
