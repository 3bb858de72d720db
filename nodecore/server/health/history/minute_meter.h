// SPDX-License-Identifier: GPL-3.0-or-later
// Cuts the totals of a node into spans that end at the full minutes of the wall clock. Pure.
#pragma once

#include "nodecore/protocol/history/node_history.h"

namespace ringmaster {

class MinuteMeter {
public:
    // totals: here and below, the figures since the node's start.
    MinuteMeter(NodeFigures totals, qint64 nowMs);

    // The end of the minute that has begun, in ms since the epoch.
    qint64 dueMs() const;
    // Returns the figures since the last cut; nothing if no time has passed.
    std::optional<FigureSpan> peek(const NodeFigures& totals, qint64 nowMs) const;
    // The same, and begins the next span. If the process was frozen or the clock was set, a gap remains.
    std::optional<FigureSpan> cut(const NodeFigures& totals, qint64 nowMs);

private:
    NodeFigures m_totals; // at m_fromMs
    qint64 m_fromMs;
};

} // namespace ringmaster
