// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/ranges/range_clients.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

// The scrubber then brings back rows that ExpiredNames has removed.
bool mayUndoExpiry(const Scenario& scenario, int node)
{
    return scenario.own.ttl > 0 && std::ranges::any_of(scenario.faults, [node](const Fault& fault) {
               return fault.kind == FaultKind::ClockJump && fault.node == node && fault.jump < 0ms;
           });
}

} // namespace

RangeClients::RangeClients(VirtualCluster& cluster, const Scenario& scenario, Trace& trace, PageJudge judge)
    : m_cluster(cluster)
    , m_scenario(scenario)
    , m_trace(trace)
    , m_judge(std::move(judge))
    , m_random(scenario.seed ^ 0x72616e676573ULL)
{}

void RangeClients::begin()
{
    if (!m_scenario.indexes)
        return;
    keepWalking();
    for (const IndexAct& each : m_scenario.indexes->acts)
        m_cluster.queue().after(each.when, [this, &each] { act(each); });
    // Most changes of so small a ring are over within moments.
    for (const RingAct& change : m_scenario.ringActs) {
        for (Duration delay = 2ms; delay < 1s; delay *= 2)
            m_cluster.queue().after(change.when + m_random.between(delay / 2, delay),
                                    [this] { beginWalk(pickNode()); });
    }
}

void RangeClients::keepWalking()
{
    beginWalk(pickNode());
    if (!m_isStopped)
        m_cluster.queue().after(m_random.between(1ms, m_scenario.faultyFor / 25), [this] { keepWalking(); });
}

bool RangeClients::isIdle() const
{
    return std::ranges::none_of(m_unanswered, [this](const auto& call) {
        return m_cluster.isUp(call.second.node) &&
               m_cluster.startedAt(call.second.node) == call.second.startedAt;
    });
}

std::optional<int> RangeClients::pickNode()
{
    std::vector<int> awake;
    for (int node = 0; node < m_cluster.size(); ++node) {
        if (m_cluster.isUp(node) && !m_cluster.isPaused(node))
            awake.push_back(node);
    }
    if (awake.empty() || m_isStopped)
        return std::nullopt;
    return awake[m_random.below(awake.size())];
}

void RangeClients::act(const IndexAct& act)
{
    const std::optional<int> node = pickNode();
    if (!node)
        return;
    m_trace.line(m_cluster.queue(), u"INDEX %1 through %2"_s.arg(describe(act), nodeName(*node)));
    const auto done = [this](const Result<void>& changed) {
        if (!changed)
            m_trace.line(m_cluster.queue(), u"INDEX "_s + changed.error().message);
    };
    if (act.adds)
        m_cluster.node(*node).indexing().addIndex(act.prefix, done);
    else
        m_cluster.node(*node).indexing().removeIndex(act.prefix, done);
    beginWalk(node); // before any member has followed
}

KeyOrder RangeClients::drawOrder()
{
    return m_random.chance(0.5) ? KeyOrder::Ascending : KeyOrder::Descending;
}

// A key, or bytes between two keys.
QByteArray RangeClients::drawBound()
{
    QByteArray bound =
        m_scenario.indexes->stem + QByteArray::number(m_random.below(quint64(m_scenario.keys)));
    if (m_random.chance(0.3))
        bound += m_random.chance(0.5) ? '\0' : '\xff';
    return bound;
}

RangeRequest RangeClients::drawRequest(const QByteArrayList& indexed)
{
    using Detail = RangeRequest::Detail;
    const QByteArray prefix =
        indexed.value(qsizetype(m_random.below(quint64(indexed.size()) + 1)), m_scenario.indexes->stem);
    RangeRequest request{.keys = KeyInterval::withPrefix(prefix),
                         .order = drawOrder(),
                         .limit = 1 + int(m_random.below(m_random.chance(0.7) ? 5 : 50)),
                         .options = {.timeout = m_scenario.timeout}};
    if (m_random.chance(0.4))
        request.keys = request.keys.intersected({.start = drawBound()});
    if (m_random.chance(0.4))
        request.keys = request.keys.intersected({.end = drawBound()});
    if (m_random.chance(0.4))
        request.detail = m_random.chance(0.6) ? Detail::Names : Detail::Count;
    if (!m_scenario.changesReplicas() && m_random.chance(0.4))
        request.options.quorum = 1 + int(m_random.below(quint64(m_scenario.replicas)));
    return request;
}

void RangeClients::beginWalk(std::optional<int> node)
{
    if (node)
        walk({*node, drawRequest(m_cluster.node(*node).status().indexedPrefixes())});
}

void RangeClients::walk(const PageCall& call)
{
    send(call, [this, request = call.request](const RequestResult<RangePage>& page) mutable {
        if (!page || !page->next || m_random.chance(0.25))
            return;
        request.keys = request.keys.after(page->next->bytes(), request.order);
        m_cluster.queue().after(m_random.between(1us, 20ms), [this, request] {
            if (const std::optional<int> node = pickNode())
                walk({*node, request});
        });
    });
}

void RangeClients::send(const PageCall& call, RangeCallback done)
{
    Node& node = m_cluster.node(call.node);
    // The scrubber would hide a row that the engine has failed to write.
    if (node.indexing().mendedIndexRows() > 0 && !m_scenario.has(FaultKind::RotDisk) &&
        !mayUndoExpiry(m_scenario, call.node))
        object(3, nodeName(call.node) + u" has lost a row of its index on a sound disk"_s);
    m_unanswered[++m_calls] = {call.node, m_cluster.startedAt(call.node)};
    node.requests().range(call.request, [this, call, number = m_calls, since = m_cluster.queue().eventsRun(),
                                         judge = m_judge(call),
                                         done = std::move(done)](const RequestResult<RangePage>& page) {
        if (m_trace.isOn())
            m_trace.line(m_cluster.queue(), u"RANGE since #%1 "_s.arg(since) + describe(call, page));
        if (m_unanswered.erase(number) == 0)
            return object(8, u"a second answer to the range "_s + describe(call, page));
        if (const std::optional<QString> why = page ? whyMalformed(call.request, *page) : std::nullopt)
            object(8, *why + u" in the range "_s + describe(call, page));
        judge(page);
        done(page);
    });
    m_cluster.touched(call.node);
}

RequestResult<RangePage> RangeClients::readAll(int node, RangeRequest::Detail detail)
{
    RangeRequest request{.keys = KeyInterval::withPrefix(m_scenario.indexes->stem),
                         .order = drawOrder(),
                         .limit = std::min(2 + m_scenario.keys / 2, maxRangeItems),
                         .detail = detail};
    RangePage all;
    do {
        const auto answer = std::make_shared<std::optional<RequestResult<RangePage>>>();
        send({node, request}, [answer](const RequestResult<RangePage>& page) { *answer = page; });
        if (!m_cluster.runUntil([&answer] { return answer->has_value(); }))
            return std::unexpected(
                RequestFailure{.error = {ErrorCode::DeadlinePassed, u"no answer"_s}, .quorum = {}});
        const RequestResult<RangePage>& page = **answer;
        if (!page || whyMalformed(request, *page))
            return page;
        all.items.insert(all.items.end(), page->items.begin(), page->items.end());
        all.count += page->count;
        all.next = page->next;
        if (all.next)
            request.keys = request.keys.after(all.next->bytes(), request.order);
    } while (all.next);
    return all;
}

void RangeClients::object(int rule, const QString& what)
{
    m_violations.push_back({rule, what, {m_cluster.queue().now(), m_cluster.queue().eventsRun(), 0}});
}

} // namespace ringmaster::sim
