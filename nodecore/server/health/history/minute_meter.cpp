// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/history/minute_meter.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr qint64 meteredMs = 60'000;
constexpr qint64 latestCutMs = 10'000; // a busy node may be this late without leaving a gap

} // namespace

MinuteMeter::MinuteMeter(NodeFigures totals, qint64 nowMs)
    : m_totals(std::move(totals))
    , m_fromMs(nowMs)
{}

qint64 MinuteMeter::dueMs() const
{
    return (m_fromMs / meteredMs + 1) * meteredMs;
}

std::optional<FigureSpan> MinuteMeter::peek(const NodeFigures& totals, qint64 nowMs) const
{
    std::optional<NodeFigures> figures = figuresBetween(m_totals, totals);
    if (!figures || nowMs <= m_fromMs)
        return std::nullopt;
    figures->ms = std::min(nowMs, dueMs()) - m_fromMs;
    return FigureSpan{.fromMs = m_fromMs, .figures = std::move(*figures)};
}

std::optional<FigureSpan> MinuteMeter::cut(const NodeFigures& totals, qint64 nowMs)
{
    std::optional<FigureSpan> span = peek(totals, nowMs);
    const bool isInTime = nowMs >= dueMs() && nowMs <= dueMs() + latestCutMs;
    m_fromMs = isInTime ? dueMs() : nowMs;
    m_totals = totals;
    return span;
}

} // namespace ringmaster
