// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/figures/figure_history.h"

#include <algorithm>

namespace ringmaster {

bool joinInto(FigureFrame& last, const FigureFrame& next)
{
    const auto isSameNode = [](const auto& one, const auto& other) { return one.first == other.first; };
    if (next.fromMs != last.toMs || !std::ranges::equal(last.nodes, next.nodes, isSameNode))
        return false;
    last.toMs = next.toMs;
    for (auto& [name, figures] : last.nodes)
        extend(figures, next.nodes.at(name));
    return true;
}

void FigureHistory::add(FigureFrame frame)
{
    if (!m_frames.empty() && frame.toMs < m_frames.back().toMs) {
        m_frames.clear();
        m_joined = 0;
    }
    m_frames.push_back(std::move(frame));
    joinOld();
    while (m_frames.size() > mostFrames || m_frames.front().toMs < m_frames.back().toMs - keptMs) {
        m_frames.pop_front();
        m_joined -= m_joined > 0 ? 1 : 0;
    }
}

void FigureHistory::joinOld()
{
    while (m_joined < m_frames.size() && m_frames[m_joined].toMs < m_frames.back().toMs - fineMs) {
        FigureFrame& next = m_frames[m_joined];
        FigureFrame* last = m_joined > 0 ? &m_frames[m_joined - 1] : nullptr;
        if (last == nullptr || next.toMs - last->fromMs > coarseFrameMs || !joinInto(*last, next)) {
            ++m_joined;
            continue;
        }
        m_frames.erase(m_frames.begin() + static_cast<ptrdiff_t>(m_joined));
    }
}

} // namespace ringmaster
