// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/recording/run_recorder.h"

#include "tests/sim/trace.h"

namespace ringmaster::sim {

using namespace Qt::StringLiterals;
using recording::Process;

namespace {

constexpr size_t mostObjections = 50;

recording::Time recordedTime(MonoTime time)
{
    return std::chrono::duration_cast<recording::Time>(time.sinceStart);
}

recording::Ring ringSeenBy(VirtualCluster& cluster, int observer)
{
    const Node& node = cluster.node(observer);
    const Replication& replication = node.status().settings().now;
    recording::Ring ring{replication.replicas, replication.readQuorum, replication.writeQuorum};
    for (int i = 0; i < cluster.size(); ++i) {
        QList<int> tokens;
        for (const Token& token : node.status().ring().tokens()) {
            if (token.node == nodeIdOf(i))
                tokens.append(token.slot.value);
        }
        if (!tokens.isEmpty())
            ring.members.append({nodeName(i), cluster.configOf(i).zone, tokens});
    }
    return ring;
}

// An objection follows the answer that shows it, or else all events of its microsecond.
auto placeOf(const recording::Event& objection, const std::vector<recording::Event>& events)
{
    const auto moment = std::ranges::equal_range(events, objection.at, {}, &recording::Event::at);
    const auto answer = std::ranges::find_if(moment, [&objection](const recording::Event& event) {
        return event.as<recording::Answer>() &&
               objection.as<recording::Objection>()->requests.contains(*requestOf(event));
    });
    if (answer == moment.end())
        return moment.end();
    return std::find_if(std::next(answer), moment.end(),
                        [](const recording::Event& event) { return !event.as<recording::Objection>(); });
}

} // namespace

void RunRecorder::watch(VirtualCluster& cluster)
{
    m_cluster = &cluster;
    cluster.watchWrites([this, earlier = cluster.writeWatcher()](int node, const WriteBatch& batch) {
        earlier(node, batch);
        m_nodes[node].touched.noteBatch(batch);
    });
    cluster.queue().watch([this] {
        look();
        lookAtRing();
    });
    cluster.network().watch(std::bind_front(&RunRecorder::message, this));
    cluster.watchLog([this](int node, const QString& line) {
        add({.node = nodeName(node), .text = line, .isBackground = true});
    });
}

void RunRecorder::note(const QString& text)
{
    add({.text = text});
}

void RunRecorder::operation(const Operation& operation)
{
    look(); // first, so that a new actor is named after the disk that holds it
    append(m_narrator.operation(operation));
}

void RunRecorder::faultBegins(std::optional<int> id, const QString& text)
{
    if (id)
        m_activeFaults[*id] = text;
    add({.detail = recording::Fault{id}, .text = text});
}

void RunRecorder::faultEnds(int id)
{
    if (const auto fault = m_activeFaults.extract(id))
        add({.detail = recording::Healed{id}, .text = fault.mapped()});
}

void RunRecorder::allFaultsEnd()
{
    while (!m_activeFaults.empty())
        faultEnds(m_activeFaults.begin()->first);
}

void RunRecorder::clientsBegin()
{
    for (recording::Event& event : m_events)
        event.isBackground = true;
    note(u"The cluster has formed, and the clients begin."_s);
}

void RunRecorder::object(const std::vector<Violation>& violations, const History& history)
{
    look();
    for (size_t i = 0; i < std::min(violations.size(), mostObjections); ++i) {
        recording::Event event = m_narrator.objection(violations[i], history);
        event.at = recordedTime(violations[i].at.time);
        m_events.insert(placeOf(event, m_events), event);
    }
}

void RunRecorder::message(int from, int to, VirtualNetwork::Fate fate, QByteArrayView bytes, MonoTime sent)
{
    if (fate == VirtualNetwork::Fate::Duplicated)
        return; // each copy is recorded when it arrives
    look();
    const std::optional<wire::Message> decoded = wire::decode(bytes);
    recording::Event event = decoded ? m_narrator.message(from, *decoded)
                                     : recording::Event{.node = nodeName(from), .text = u"damaged bytes"_s};
    const bool isLost = fate == VirtualNetwork::Fate::Lost;
    event.detail = recording::Message{nodeName(to), recordedTime(sent),
                                      isLost ? recording::Fate::Lost : recording::Fate::Arrived};
    append(std::move(event));
}

void RunRecorder::add(recording::Event event)
{
    look();
    append(std::move(event));
}

void RunRecorder::append(recording::Event event)
{
    event.at = recordedTime(m_cluster->queue().now());
    m_events.push_back(std::move(event));
}

// A disk changes only by a commit, or when its node crashes or starts.
void RunRecorder::look()
{
    for (int node = 0; node < m_cluster->size(); ++node) {
        TouchedKeys& touched = m_nodes[node].touched;
        lookAtDisk(node, touched.takeEnded(m_cluster->disk(node).pending()));
        if (lookAtProcess(node))
            lookAtDisk(node, touched.ever());
    }
}

// Returns true if the node has changed.
bool RunRecorder::lookAtProcess(int node)
{
    SeenNode& seen = m_nodes[node];
    const bool isUp = m_cluster->isUp(node);
    if (!isUp && !seen.state)
        return false; // it has never run
    const auto change = [&](const recording::NodeChange& state) {
        const bool differs = std::exchange(seen.state, state) != state;
        if (differs)
            append({.detail = state, .node = nodeName(node)});
        return differs;
    };
    const MonoTime startedAt = m_cluster->startedAt(node);
    const bool hasRestarted = std::exchange(seen.startedAt, startedAt) != startedAt;
    bool hasChanged = false;
    if (seen.state && (hasRestarted || !isUp))
        hasChanged = change({Process::Down, seen.state->state});
    if (isUp)
        hasChanged |= change({m_cluster->isPaused(node) ? Process::Paused : Process::Up,
                              nameOf(m_cluster->node(node).status().state())});
    return hasChanged;
}

void RunRecorder::lookAtDisk(int node, const std::set<Key>& keys)
{
    for (const Key& key : keys) {
        const QString held = m_narrator.holdings(node, durableCopies(*m_cluster, key));
        if (std::exchange(m_nodes[node].holdings[key], held) == held)
            continue;
        append({.detail = recording::Stored{},
                .node = nodeName(node),
                .keys = {QString::fromUtf8(key.bytes())},
                .label = held.isEmpty() ? u"dropped"_s : u"on disk"_s,
                .text = held.isEmpty() ? u"nothing"_s : held});
    }
}

// Nodes learn of a change at different times. The recorded ring is the one that most READY nodes see.
void RunRecorder::lookAtRing()
{
    std::vector<recording::Ring> rings;
    for (int node = 0; node < m_cluster->size(); ++node) {
        if (m_cluster->isUp(node) && m_cluster->node(node).status().state() == MemberState::Ready)
            rings.push_back(ringSeenBy(*m_cluster, node));
    }
    for (const recording::Ring& ring : rings) {
        if (ring == m_ring || std::ranges::count(rings, ring) <= std::ranges::count(rings, m_ring))
            continue;
        m_ring = ring;
        append({.detail = ring});
    }
}

} // namespace ringmaster::sim
