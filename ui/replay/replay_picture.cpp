// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/replay_picture.h"

#include "ui/replay/replay_words.h"
#include "ui/session/words.h"

namespace ringmaster {
namespace {

constexpr int longestFlightMs = 420;

std::optional<Flight> flightOf(const recording::Event& event, int lastsMs)
{
    const auto flight = [lastsMs](Flight::Kind kind, const QString& from, const QString& to) {
        return Flight{.kind = kind, .from = visibleText(from), .to = visibleText(to), .endsMs = lastsMs};
    };
    if (const auto* message = event.as<recording::Message>())
        return flight(message->fate == recording::Fate::Arrived ? Flight::Kind::Request
                                                                : Flight::Kind::Missing,
                      event.node, message->to);
    if (event.as<recording::Request>() != nullptr)
        return flight(Flight::Kind::Request, {}, event.node);
    if (const auto* answer = event.as<recording::Answer>())
        return flight(answer->outcome == recording::Outcome::Ok ? Flight::Kind::Success
                                                                : Flight::Kind::Failure,
                      event.node, {});
    return std::nullopt;
}

NodeState nodeStateOf(const recording::NodeChange* change)
{
    if (change == nullptr)
        return NodeState::Stopped;
    return change->process == recording::Process::Up       ? NodeState::Up
           : change->process == recording::Process::Paused ? NodeState::Paused
                                                           : NodeState::Down;
}

} // namespace

ReplayPicture::ReplayPicture(const Playback& playback, const Theme& theme, QWidget* parent)
    : SceneView(theme, parent)
    , m_playback(playback)
{
    setFocusPolicy(Qt::NoFocus);
    connect(&playback, &Playback::moved, this, &ReplayPicture::showCurrent);
    showCurrent();
}

QStringList ReplayPicture::primaries() const
{
    QStringList nodes;
    for (const int member :
         marks().key ? m_wholeRing.ring.primaries(slotOf(marks().key->position)) : QList<int>())
        nodes.append(m_ring->members.at(member).node);
    return nodes;
}

void ReplayPicture::showCurrent()
{
    const recording::Run& run = m_playback.run();
    if (const recording::Ring* ring = run.ringAfter(m_playback.index()); ring != m_ring)
        setRing(ring);
    player().restart();
    player().show(sceneNow());
    RingMarks marks;
    if (const std::optional<Slot> slot = run.slotOf(m_playback.key()); slot && !m_wholeRing.isEmpty())
        marks.key = MarkedKey{visibleText(m_playback.key()), Position{quint64{slot->value} << 48}};
    setMarks(marks);

    const recording::Event* event = m_playback.current();
    const int lastsMs = m_playback.isPlaying() ? std::min(longestFlightMs, 800 / m_playback.stepsPerSecond())
                                               : longestFlightMs;
    ScenePlay play;
    if (const std::optional<Flight> flight = event ? flightOf(*event, lastsMs) : std::nullopt)
        play.flights.append(*flight);
    if (const QString label = event ? ReplayWords::label(*event) : QString(); !label.isEmpty())
        play.notes.append({visibleText(event->node), 0, {label, healthOf(*event)}});
    play.stays = true;
    player().play(play);
}

// A recording names its faults only in words, so the picture says nothing of what can be read and written.
ClusterScene ReplayPicture::sceneNow() const
{
    ClusterScene scene;
    scene.ring = m_wholeRing;
    for (const QString& name : m_playback.run().nodes()) {
        const recording::NodeChange* change = m_playback.run().stateOf(name, m_playback.index());
        const int member = scene.ring.memberNamed(visibleText(name));
        ShownNode node{
            .name = visibleText(name), .hue = m_playback.hueOf(name), .state = nodeStateOf(change)};
        if (member >= 0) {
            node.state = change ? node.state : NodeState::Up;
            node.zone = visibleText(m_ring->members.at(member).zone);
            scene.ring.members[member].down = node.state != NodeState::Up;
        }
        node.caption = node.state == NodeState::Up       ? RingLine{tr("Up")}
                       : node.state == NodeState::Paused ? RingLine{tr("Paused"), Health::Warning}
                       : change != nullptr               ? RingLine{tr("Down"), Health::Bad}
                                                         : RingLine{tr("Not started")};
        scene.nodes.append(node);
    }
    const auto up = std::ranges::count(scene.ring.members, false, &RingLook::down);
    scene.ring.headline = m_ring ? tr("%1/%2 up").arg(up).arg(scene.ring.members.size()) : tr("No ring");
    return scene;
}

void ReplayPicture::setRing(const recording::Ring* ring)
{
    m_ring = ring;
    m_wholeRing = {};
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
    m_wholeRing = ringPicture(facts);
    for (qsizetype i = 0; i < ring->members.size(); ++i) {
        const QString& node = ring->members.at(i).node;
        m_wholeRing.members[i] = {visibleText(node), m_playback.hueOf(node)};
    }
    m_wholeRing.lines = {
        {tr("N%1 R%2 W%3").arg(ring->replicas).arg(ring->readQuorum).arg(ring->writeQuorum)}};
}

} // namespace ringmaster
