// SPDX-License-Identifier: GPL-3.0-or-later
// The figures of all nodes during the last hour: each second of the last minutes, and ten seconds together
// before. Bounded: some 400 kB for each node, less if the cluster is idle.
#pragma once

#include "nodecore/client/history/cluster_history.h"
#include "ui/pages/dashboard/figures/node_figures.h"

#include <QString>

#include <deque>
#include <map>

namespace ringmaster {

// Part of the time axis, in ms since the epoch.
struct TimeSpan {
    qint64 fromMs = 0;
    qint64 toMs = 0;
    qint64 length() const { return toMs - fromMs; }
    friend bool operator==(const TimeSpan&, const TimeSpan&) = default;
};

// Adds `next` to `last` if it follows without a gap and has the same nodes. Returns whether it has.
bool joinInto(FigureFrame& last, const FigureFrame& next);

class FigureHistory {
public:
    static constexpr qint64 keptMs = 3600 * 1000;
    static constexpr qint64 fineMs = 330 * 1000; // a little more than the page's view of 5 minutes
    static constexpr qint64 coarseFrameMs = 10 * 1000;
    // Reached only if nodes come and go every second, because only frames of the same nodes are joined.
    static constexpr size_t mostFrames = 2000;

    FigureHistory() = default;
    // Takes the frames as they are, whatever their age. REQUIRES: they are in the order of their time.
    explicit FigureHistory(std::deque<FigureFrame> frames)
        : m_frames(std::move(frames))
    {}

    // Frames must arrive in the order of their time. If the clock was set back, all earlier frames are
    // dropped.
    void add(FigureFrame frame);
    // The oldest first.
    const std::deque<FigureFrame>& frames() const { return m_frames; }

private:
    void joinOld();

    std::deque<FigureFrame> m_frames;
    size_t m_joined = 0; // the first frames, which have been joined; the last of them may still grow
};

} // namespace ringmaster
