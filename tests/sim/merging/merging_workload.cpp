// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/merging/merging_workload.h"

#include "tests/sim/simulation.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

MergingWorkload::MergingWorkload(MergingPorts ports)
    : m_ports(ports)
    , m_random(ports.scenario.seed ^ 0x6d657267696e67ULL)
{
    if (!hasMergingValues(ports.scenario.seed))
        return;
    for (const crdt::Type type : {crdt::Type::Counter, crdt::Type::Set, crdt::Type::Map}) {
        const MergingKey key{.name = ports.scenario.indexes->stem + '_' + crdt::nameOf(type).data(),
                             .type = type,
                             .isOverwritten = m_random.chance(0.4),
                             .expires = m_random.chance(0.2)};
        m_clients.emplace_back(ports, key, m_random.next());
    }
    ports.cluster.watchWrites(
        [this, other = ports.cluster.writeWatcher()](int node, const WriteBatch& batch) {
            if (other)
                other(node, batch);
            for (const WriteBatch::ObjectChange& change : batch.objects) {
                if (!change.bytes && m_ports.cluster.isUp(node))
                    noteRemoval(node, change);
            }
        });
}

Duration MergingWorkload::drawEventfulTime()
{
    const Scenario& scenario = m_ports.scenario;
    std::vector<Duration> times{m_random.between(0ns, scenario.faultyFor)};
    for (const Fault& fault : scenario.faults)
        times.insert(times.end(), {fault.begins, fault.begins + fault.lasts});
    for (const RingAct& change : scenario.ringActs)
        times.insert(times.end(), 2, change.when);
    return std::min(times[m_random.below(times.size())], scenario.faultyFor);
}

void MergingWorkload::begin()
{
    for (MergingClient& client : m_clients) {
        for (int left = 4; left > 0; --left) {
            const Duration length = m_random.between(20ms, m_random.chance(0.5) ? 600ms : 2s);
            const Duration from = std::max(0ns, drawEventfulTime() - length / 2);
            burst(client, from, length, 15);
            if (m_random.chance(0.3))
                later(from + length, [this, &client] { clear(client); });
        }
        // Between the bursts, states stay siblings.
        for (int left = 8; left > 0; --left)
            later(m_random.between(0ns, m_ports.scenario.faultyFor), [&client] { client.send({}); });
    }
}

void MergingWorkload::stop()
{
    m_isStopped = true;
    ++m_stops;
}

void MergingWorkload::later(Duration delay, std::function<void()> step)
{
    if (m_isStopped)
        return;
    m_ports.cluster.queue().after(delay, [this, stops = m_stops, step = std::move(step)] {
        if (stops == m_stops)
            step();
    });
}

void MergingWorkload::burst(MergingClient& client, Duration from, Duration length, int calls)
{
    for (; calls > 0; --calls)
        later(from + m_random.between(0ns, length), [this, &client] { act(client); });
}

void MergingWorkload::act(MergingClient& client)
{
    if (m_random.chance(0.08))
        clear(client);
    else
        client.send(m_random.chance(0.3) ? MergingCall() : client.key().drawUpdate(m_random));
}

// Overwrites, or sends the context of any earlier answer, or that of a new read.
void MergingWorkload::clear(MergingClient& client)
{
    const MergingKey& key = client.key();
    const auto clearAfter = [this, &client](std::optional<OpId> answer) {
        later(m_random.between(1us, 20ms),
              [this, &client, answer] { client.send(client.key().drawClearing(answer, m_random)); });
    };
    const size_t old = m_random.below(3 * key.calls.size() + 1);
    if (key.isOverwritten && m_random.chance(0.6))
        clearAfter(std::nullopt);
    else if (old < key.calls.size() && key.calls[old].shown && !key.calls[old].operation.got.empty())
        clearAfter(OpId(old));
    else
        client.send({}, clearAfter);
}

// The first primary that reaps a key starts a burst, which races with the reaping on the others.
void MergingWorkload::noteRemoval(int node, const WriteBatch::ObjectChange& change)
{
    const QByteArray& name = change.key.bytes();
    const auto client =
        std::ranges::find(m_clients, name, [](const MergingClient& each) { return each.key().name; });
    if (client == m_clients.end() ||
        !m_ports.cluster.node(node).status().rings().holds(nodeIdOf(node), change.slot))
        return;
    const auto held = m_ports.cluster.disk(node).store().latestObject(change.slot, change.key);
    const MonoTime now = m_ports.cluster.queue().now();
    if (!held || !*held || SiblingSet::hasValue(**held) ||
        (m_reapedAt.contains(name) && now - m_reapedAt[name] < 1s))
        return;
    m_reapedAt[name] = now;
    client->noteReaped();
    burst(*client, 0ns, m_random.chance(0.5) ? 1ms : 100ms, 5);
}

bool MergingWorkload::isIdle() const
{
    return std::ranges::all_of(m_clients, &MergingClient::isIdle);
}

PageJudge MergingWorkload::alsoRecording(PageJudge judge)
{
    return [this, judge = std::move(judge)](const PageCall& call) {
        std::vector<RangeCallback> takers{judge(call)};
        for (MergingClient& client : m_clients)
            takers.push_back(client.recordPage(call));
        return [takers](const RequestResult<RangePage>& page) {
            for (const RangeCallback& take : takers)
                take(page);
        };
    };
}

void MergingWorkload::sendFinal(MergingCall call)
{
    call.operation.isFinal = true;
    for (MergingClient& client : m_clients)
        client.send(call);
    await(u"an answer for a counter, a set or a map"_s, [this] { return isIdle(); });
}

void MergingWorkload::await(const QString& what, const std::function<bool()>& condition)
{
    const EventQueue& queue = m_ports.cluster.queue();
    if (!m_ports.cluster.runUntil(condition, reapingBound))
        m_violations.push_back({3, u"not in time: "_s + what, {queue.now(), queue.eventsRun(), 0}});
}

void MergingWorkload::finish(const std::function<bool()>& converge)
{
    if (m_clients.empty())
        return;
    sendFinal({});
    if (m_ports.scenario.reap.after == 0ns || m_random.chance(0.5))
        return;
    MergingCall overwrite{.clears = MergingCall::Clears::Everything};
    overwrite.operation.kind = OpKind::Delete;
    sendFinal(overwrite);
    m_reapedAt.clear();
    m_isStopped = false;
    await(u"the reaping of counters, sets and maps"_s,
          [this] { return m_reapedAt.size() == m_clients.size(); });
    m_ports.cluster.runFor(100ms);
    stop();
    if (converge())
        sendFinal({});
}

std::vector<QByteArray> MergingWorkload::keys(std::vector<QByteArray> others) const
{
    for (const MergingClient& client : m_clients)
        others.push_back(client.key().name);
    return others;
}

MergingTally MergingWorkload::tally() const
{
    MergingTally all;
    for (const MergingClient& client : m_clients)
        all.add(client.tally());
    return all;
}

std::vector<Violation> MergingWorkload::violations(const Promises& promises) const
{
    std::vector<Violation> found = m_violations;
    for (const MergingClient& client : m_clients)
        std::ranges::move(client.violations(promises), std::back_inserter(found));
    std::ranges::stable_sort(found, {}, [](const Violation& each) { return each.at.event; });
    return found;
}

} // namespace ringmaster::sim
