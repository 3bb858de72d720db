// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/recorder/cluster_recorder.h"

#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/lab/recording/recorder/trace_events.h"

namespace ringmaster {

using namespace Qt::StringLiterals;
using recording::Time;

namespace {

constexpr std::chrono::seconds waitForLastAnswers{2};

recording::Ring recordedRing(const ClusterSnapshot& snapshot)
{
    recording::Ring ring{snapshot.replicas, snapshot.readQuorum, snapshot.writeQuorum};
    for (const MemberSnapshot& member : snapshot.members)
        ring.members.append({member.name, member.zone, {}});
    for (const TokenSnapshot& token : snapshot.tokens) {
        if (token.member >= 0 && token.member < ring.members.size())
            ring.members[token.member].tokens.append(token.slot.value);
    }
    ring.members.removeIf([](const recording::Ring::Member& member) { return member.tokens.isEmpty(); });
    return ring;
}

} // namespace

ClusterRecorder::ClusterRecorder(QList<QUrl> seeds, RecorderOptions options)
    : m_options(std::move(options))
    , m_survey(std::move(seeds))
{
    m_clock.start();
    connect(&m_survey, &LiveSurvey::changed, this, &ClusterRecorder::takeSnapshot);
    m_survey.start();
}

void ClusterRecorder::stop()
{
    if (m_stopAsked)
        return;
    m_stopAsked = now();
    QTimer::singleShot(waitForLastAnswers, this, &ClusterRecorder::finish);
    for (const auto& [node, tap] : m_taps)
        tap->poll();
}

void ClusterRecorder::takeSnapshot(const ClusterSnapshot& snapshot)
{
    if (!snapshot.connected)
        return;
    m_cluster = snapshot.cluster;
    m_partitioner = snapshot.partitioner;
    for (const MemberSnapshot& member : snapshot.members) {
        m_actorNames.insert(member.actor.toString(), member.name);
        const bool isNew = !m_taps.contains(member.name);
        if (isNew && (hasLeftRing(member) || nodeCount() == recording::maxNodes))
            continue;
        std::unique_ptr<NodeTap>& tap = m_taps[member.name];
        if (isNew) {
            tap = std::make_unique<NodeTap>(member.name, nodeCount(), m_clock);
            connect(tap.get(), &NodeTap::polled, this, &ClusterRecorder::checkProgress, Qt::QueuedConnection);
        }
        tap->setMember(member, member.url());
    }
    const recording::Ring ring = recordedRing(snapshot);
    if (!ring.members.isEmpty() && (m_rings.empty() || *m_rings.back().as<recording::Ring>() != ring))
        m_rings.push_back({.at = m_rings.empty() ? Time(0) : now(), .detail = ring});
}

void ClusterRecorder::checkProgress()
{
    if (haveAllPolledSince(Time(0)) && !std::exchange(m_hasStarted, true))
        Q_EMIT started();
    qint64 events = std::ssize(m_rings);
    for (const auto& [node, tap] : m_taps)
        events += tap->eventCount();
    m_isFull = m_isFull || events >= m_options.maxEvents;
    if (m_isFull || (m_stopAsked && haveAllPolledSince(*m_stopAsked)))
        finish();
}

void ClusterRecorder::finish()
{
    if (!std::exchange(m_hasStopped, true))
        Q_EMIT stopped();
}

bool ClusterRecorder::haveAllPolledSince(Time time) const
{
    return std::ranges::all_of(m_taps,
                               [time](const auto& each) { return each.second->hasPolledSince(time); });
}

Time ClusterRecorder::now() const
{
    return std::chrono::duration_cast<Time>(Duration(m_clock.nsecsElapsed()));
}

Time ClusterRecorder::addRequests(std::vector<recording::Event>& events) const
{
    QHash<QString, QList<ClientTrace>> copies; // by id; a forwarded request has two
    QList<TappedTrace> all;
    for (const auto& [node, tap] : m_taps)
        all += tap->traces();
    for (const TappedTrace& each : std::as_const(all))
        copies[each.trace.id].append(each.trace);
    std::ranges::sort(all, {}, &TappedTrace::began);

    const Partitioner partitioner = partitionerNamed(m_partitioner).value_or(Partitioner::Md5);
    QHash<QByteArray, QString> keyNames;
    TraceSetting setting{.actorNames = m_actorNames};
    Time uncertainty{0};
    for (const TappedTrace& each : std::as_const(all)) {
        const Timeline timeline = timelineOf(copies.value(each.trace.id));
        const Result<Key> key = Key::fromBytes(each.trace.key);
        if (timeline.request.node != each.trace.node || !key)
            continue; // the copy of the node that received the request gives the time
        QString& keyName = keyNames[key->bytes()];
        if (keyName.isEmpty())
            keyName =
                m_options.nameOfKey ? m_options.nameOfKey(key->bytes()) : u"key-%1"_s.arg(keyNames.size());
        ++setting.id;
        setting.began = each.began;
        setting.keyName = keyName;
        setting.slot = slotOf(partitioner, *key).value;
        std::ranges::move(eventsOf(timeline, setting), std::back_inserter(events));
        uncertainty = std::max(uncertainty, each.uncertainty);
    }
    return uncertainty;
}

recording::Recording ClusterRecorder::result() const
{
    recording::Recording made{.source = recording::Source::Cluster,
                              .title = u"%1, %2"_s.arg(m_cluster, m_began.toString(u"yyyy-MM-dd HH:mm:ss"_s)),
                              .events = m_rings};
    QStringList overrun;
    for (const auto& [node, tap] : m_taps) {
        std::ranges::copy(tap->events(), std::back_inserter(made.events));
        if (tap->hasMissedRequests())
            overrun.append(node);
    }
    const Time uncertainty = addRequests(made.events);
    made.events.push_back({.at = now(), .label = u"end"_s, .text = u"The recording ends."_s});
    std::ranges::stable_sort(made.events, {}, &recording::Event::at);
    if (m_isFull || std::ssize(made.events) > m_options.maxEvents) {
        made.events.resize(std::min(made.events.size(), static_cast<size_t>(m_options.maxEvents)));
        made.remarks.append(u"The recording ended at its limit of %1 events."_s.arg(m_options.maxEvents));
    }
    if (!overrun.isEmpty())
        made.remarks.append(
            u"Some requests through %1 are missing: they came too fast."_s.arg(overrun.join(u", "_s)));
    made.remarks.append(u"Each node has its own clock: requests through different nodes may be in the wrong "
                        u"order if they are "
                        "less than %1 ms apart. A replica is shown to answer halfway through its round trip. "
                        "States and faults "
                        "are noticed within about %2 ms."_s
                            .arg(2 * static_cast<double>(uncertainty.count()) / 1000, 0, 'f', 2)
                            .arg(NodeTap::pollEvery.count()));
    return made;
}

} // namespace ringmaster
