// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/replay_ring.h"

#include "ui/session/words.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr int leastRingHeight = 208;

} // namespace

ReplayRing::ReplayRing(const Playback& playback, const Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_playback(playback)
    , m_painter(theme)
{
    setAccessibleName(tr("Ring"));
    setMinimumHeight(leastRingHeight);
    connect(&playback, &Playback::moved, this, &ReplayRing::follow);
    connect(&theme, &Theme::changed, this, qOverload<>(&QWidget::update));
    follow();
}

QStringList ReplayRing::primaries() const
{
    QStringList nodes;
    for (const int member : m_marks.key ? m_marks.key->replicas : QList<int>())
        nodes.append(m_ring->members.at(member).node);
    return nodes;
}

void ReplayRing::paintEvent(QPaintEvent*)
{
    const RingGeometry ring = RingGeometry::fitting(rect());
    QPainter painter(this);
    m_painter.paint(painter, {.ring = ring, .title = {}, .words = ring.hole()}, size(), devicePixelRatioF(),
                    m_picture, m_marks);
}

void ReplayRing::follow()
{
    const recording::Run& run = m_playback.run();
    if (const recording::Ring* ring = run.ringAfter(m_playback.index()); ring != m_ring)
        setRing(ring);
    int up = 0;
    for (qsizetype i = 0; i < m_picture.members.size(); ++i) {
        const recording::NodeChange* state = run.stateOf(m_ring->members.at(i).node, m_playback.index());
        m_picture.members[i].down = state && state->process != recording::Process::Up;
        up += m_picture.members[i].down ? 0 : 1;
    }
    m_picture.headline = m_ring ? tr("%1/%2 up").arg(up).arg(m_picture.members.size()) : tr("No ring");
    m_marks.key.reset();
    if (const std::optional<Slot> slot = run.slotOf(m_playback.key()); slot && !m_picture.isEmpty())
        m_marks.key = MarkedKey{visibleText(m_playback.key()), Position{quint64{slot->value} << 48},
                                m_picture.ring.primaries(*slot)};
    setAccessibleDescription(m_picture.headline);
    update();
}

void ReplayRing::setRing(const recording::Ring* ring)
{
    m_ring = ring;
    m_picture = {};
    if (!ring)
        return;
    ClusterFacts facts;
    facts.snapshot.replicas = ring->replicas;
    for (const recording::Ring::Member& member : ring->members) {
        for (const int slot : member.tokens)
            facts.snapshot.tokens.append(
                {Slot{static_cast<quint16>(slot)}, static_cast<int>(facts.snapshot.members.size())});
        facts.snapshot.members.emplaceBack().zone = member.zone;
    }
    facts.ring = ClusterRing(facts.snapshot);
    m_picture = ringPicture(facts);
    for (qsizetype i = 0; i < ring->members.size(); ++i) {
        const QString& node = ring->members.at(i).node;
        m_picture.members[i] = {visibleText(node), m_playback.hueOf(node)};
    }
    m_picture.lines = {{tr("N%1 R%2 W%3").arg(ring->replicas).arg(ring->readQuorum).arg(ring->writeQuorum)}};
}

} // namespace ringmaster
