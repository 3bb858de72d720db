// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/figures/figure_sampler.h"

#include <QDateTime>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds whileVisible{1000};
constexpr std::chrono::milliseconds whileHidden{5000};
// A larger cluster is asked less often, so that the window's work is bounded.
constexpr std::chrono::milliseconds perNode{40};
// The figures of a node that was silent for longer do not say when something happened.
constexpr std::chrono::milliseconds leastLongestSilence{15'000};

} // namespace

FigureSampler::FigureSampler(Session& session, QObject* parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&m_next, &QTimer::timeout, this, &FigureSampler::askAll);
    m_next.start(interval());
}

std::chrono::milliseconds FigureSampler::interval() const
{
    const std::chrono::milliseconds least = m_session.facts().snapshot.members.size() * perNode;
    return std::max(m_isVisible ? whileVisible : whileHidden, least);
}

std::chrono::milliseconds FigureSampler::longestSilence() const
{
    return std::max(leastLongestSilence, 3 * interval());
}

void FigureSampler::setVisible(bool isVisible)
{
    if (m_isVisible == isVisible)
        return;
    m_isVisible = isVisible;
    m_next.start(interval());
    // Asking ends the open frame, and the nodes whose answers are on their way would count as absent.
    if (isVisible && !m_isOpen)
        askAll();
}

void FigureSampler::askAll()
{
    closeFrame();
    if (m_next.intervalAsDuration() != interval())
        m_next.start(interval());
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    m_frameFromMs = std::exchange(m_frameToMs, now);
    m_isOpen = true;
    const QList<MemberSnapshot> members = m_session.source().snapshot().members;
    std::erase_if(m_answers, [&](const auto& answer) {
        return std::none_of(members.begin(), members.end(),
                            [&](const MemberSnapshot& member) { return member.name == answer.first; });
    });
    for (const MemberSnapshot& member : members) {
        if (hasLeftRing(member) || !member.reachable || m_asked.contains(member.name))
            continue;
        m_asked.insert(member.name);
        m_session.source().clientOf(member.name).stats(this, [this, node = member.name](const auto& stats) {
            m_asked.remove(node);
            if (stats)
                take(node, *stats);
            if (m_asked.isEmpty())
                closeFrame();
        });
    }
}

void FigureSampler::take(const QString& node, const ClientStats& stats)
{
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto before = m_answers.find(node);
    if (before != m_answers.end() && now - before->second.atMs < longestSilence().count()) {
        if (const auto figures = figuresBetween(before->second.stats, stats)) {
            const auto [gathered, isNew] = m_gathered.try_emplace(node, *figures);
            if (!isNew) // an answer was late
                extend(gathered->second, *figures);
        }
    }
    m_answers.insert_or_assign(node, StatsAnswer{stats, now});
}

// The frame ends when all nodes have answered, or when they are asked again. There is no frame for a time
// that nobody has observed, because this computer slept or its clock was set.
void FigureSampler::closeFrame()
{
    if (!std::exchange(m_isOpen, false))
        return;
    std::map<QString, NodeFigures> nodes = std::exchange(m_gathered, {});
    const qint64 lengthMs = m_frameToMs - m_frameFromMs;
    if (m_frameFromMs > 0 && lengthMs > 0 && lengthMs < longestSilence().count())
        m_history.add({m_frameFromMs, m_frameToMs, std::move(nodes)});
    Q_EMIT sampled();
}

} // namespace ringmaster
