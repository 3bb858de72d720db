// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/stock/sockets.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

StockReply noAnswer(const QString& why, bool mayExist)
{
    return std::unexpected(
        RequestFailure{.error = {ErrorCode::DeadlinePassed, why}, .quorum = {}, .mayExist = mayExist});
}

} // namespace

bool isUnmet(const StockReply& reply)
{
    return !reply && !reply.error().mayExist && reply.error().error.code == ErrorCode::PreconditionFailed;
}

std::vector<Sibling> shownValues(SiblingSet siblings)
{
    siblings.hideOverwritten();
    std::vector<Sibling> values = siblings.siblings();
    std::erase_if(values, std::mem_fn(&Sibling::tombstone));
    return values;
}

void Exchange::get(GetRequest request, const ReplyCallback& done) const
{
    request.options.receivedAt = receivedAt;
    sockets->runIn(node, [cluster = &sockets->cluster(), node = node, request, done] {
        cluster->node(node).requests().get(request, [done](const RequestResult<GetResponse>& result) {
            done(result.transform([](const GetResponse& read) {
                return PutResponse{{}, read.siblings, read.quorum};
            }));
        });
    });
}

void Exchange::put(PutRequest request, const ReplyCallback& done) const
{
    request.options.receivedAt = request.options.beganAt = receivedAt;
    sockets->runIn(node, [cluster = &sockets->cluster(), node = node, request, done] {
        cluster->node(node).requests().put(request, done);
    });
}

Sockets::Sockets(VirtualCluster& cluster, const Scenario& scenario, Trace& trace, RunResult& result)
    : m_cluster(cluster)
    , m_scenario(scenario)
    , m_trace(trace)
    , m_result(result)
    , m_random(scenario.seed ^ 0x736f636b657473ULL)
{}

void Sockets::begin()
{
    m_began = now();
    m_end = m_began + m_scenario.faultyFor + 1s; // also while nodes return
    // A node that wakes reads its clients' sockets before or after those of its peers.
    for (const Fault& fault : m_scenario.faults) {
        if (fault.kind == FaultKind::Pause)
            m_cluster.queue().after(fault.begins + fault.lasts + (m_random.chance(0.5) ? 0us : 500us),
                                    [this] { readWaiting(); });
    }
}

void Sockets::runIn(int node, std::function<void()> step)
{
    m_waiting[node].push_back(std::move(step));
    m_cluster.queue().after(0ns, [this] { readWaiting(); });
}

void Sockets::readWaiting()
{
    for (auto& [node, steps] : m_waiting) {
        if (steps.empty() || !m_cluster.isUp(node) || m_cluster.isPaused(node))
            continue;
        for (const std::function<void()>& step : std::exchange(steps, {}))
            step();
        m_cluster.touched(node);
    }
}

void Sockets::nodeCrashed(int node)
{
    m_waiting[node].clear();
    for (const auto& [number, awaited] : std::map(m_awaited)) {
        if (awaited.node == node)
            finish(number, noAnswer(u"The connection broke."_s, true));
    }
}

int Sockets::commandsAt(int node) const
{
    return int(std::ranges::count(m_awaited, node, [](const auto& each) { return each.second.node; }));
}

int Sockets::otherNode(int node)
{
    return (node + 1 + int(m_random.below(quint64(m_cluster.size() - 1)))) % m_cluster.size();
}

void Sockets::send(int client, const QString& text, const std::function<void(const Exchange&)>& command,
                   const ReplyCallback& done)
{
    int& node = m_nodes.try_emplace(client, client % m_scenario.nodes).first->second;
    if (m_random.chance(0.2)) // another connection of its pool
        node = otherNode(node);
    const quint64 number = ++m_sent;
    ++m_result.operations;
    m_awaited[number] = {.client = client, .node = node, .text = text, .done = done};
    if (!m_cluster.isUp(node)) {
        m_cluster.queue().after(1ms,
                                [this, number] { finish(number, noAnswer(u"Nobody listens."_s, false)); });
        return;
    }
    m_cluster.queue().after(m_scenario.timeout, [this, number] {
        if (finish(number, noAnswer(u"The client gives up."_s, true)))
            ++tally().givenUp;
    });
    command({.sockets = this,
             .node = node,
             .receivedAt = m_cluster.clock(node).now(),
             .reply = [this, number](const StockReply& reply) { finish(number, reply); }});
}

// Returns false if the client no longer waits.
bool Sockets::finish(quint64 number, const StockReply& reply)
{
    const auto entry = m_awaited.extract(number);
    if (entry.empty())
        return false;
    const Awaited& awaited = entry.mapped();
    if (!reply && !isUnmet(reply))
        m_nodes[awaited.client] = otherNode(awaited.node);
    m_result.fingerprint = m_result.fingerprint * 31 + m_cluster.queue().eventsRun() + number;
    m_trace.line(m_cluster.queue(), u"CLIENT %1 through %2: %3: %4"_s.arg(
                                        QString::number(awaited.client), nodeName(awaited.node), awaited.text,
                                        reply ? u"ok"_s : reply.error().error.message));
    awaited.done(reply);
    return true;
}

// Commands are short, so many are timed to be under way when a fault begins.
void Sockets::think(const std::function<void()>& next)
{
    MonoTime then = now() + m_random.between(1us, m_random.chance(0.5) ? 1ms : m_scenario.thinkTime);
    for (const Fault& fault : m_scenario.faults) {
        const MonoTime begins = m_began + fault.begins;
        if (now() + 5ms < begins && begins < then && m_random.chance(0.7))
            then = now() + (begins - now() - m_random.between(0ms, 5ms));
    }
    if (then < m_end)
        m_cluster.queue().at(then, next);
}

void Sockets::object(int rule, const QString& what)
{
    m_result.violations.push_back({rule, what, {now(), m_cluster.queue().eventsRun(), 0}});
}

} // namespace ringmaster::sim
