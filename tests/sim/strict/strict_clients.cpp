// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/strict/strict_clients.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

bool keepsTtls(const Scenario& scenario)
{
    std::set<int> wrong;
    for (size_t node = 0; node < scenario.clockErrors.size(); ++node) {
        if (scenario.clockErrors[node] != 0ms)
            wrong.insert(int(node));
    }
    for (const Fault& fault : scenario.faults) {
        if (fault.kind == FaultKind::ClockJump)
            wrong.insert(fault.node);
    }
    return wrong.empty() || (wrong.size() == 1 && scenario.replicas > 1);
}

StrictClients::StrictClients(VirtualCluster& cluster, const Scenario& scenario, Trace& trace)
    : m_cluster(cluster)
    , m_scenario(scenario)
    , m_trace(trace)
    , m_random(scenario.seed ^ 0x636c69656e7473ULL)
    , m_calls(size_t(scenario.keys))
    , m_clients(size_t(scenario.clients))
{
    for (int i = 0; i < scenario.keys; ++i)
        m_keys.push_back(strictPrefix.toByteArray() + QByteArray::number(i));
}

void StrictClients::begin()
{
    for (Client& client : m_clients)
        later(client, &StrictClients::next);
}

void StrictClients::later(Client& client, void (StrictClients::*act)(Client&))
{
    m_cluster.queue().after(m_random.between(1us, m_random.chance(0.3) ? 1ms : m_scenario.thinkTime),
                            [this, &client, act] {
                                if (!m_isStopped)
                                    (this->*act)(client);
                            });
}

bool StrictClients::isIdle() const
{
    return std::ranges::none_of(m_clients, [](const Client& client) { return client.node.has_value(); });
}

int StrictClients::underWayAt(int node) const
{
    return int(std::ranges::count(m_clients, std::optional(node), &Client::node));
}

void StrictClients::nodeCrashed(int node)
{
    for (Client& client : m_clients) {
        if (client.node == node)
            answered(client, std::unexpected(RequestFailure{.error = {}, .quorum = {}, .mayExist = true}));
    }
}

RegisterCall StrictClients::draw(Client& client)
{
    if (m_random.chance(0.35))
        return {};
    RegisterCall call{.kind = RegisterCall::Kind::Write};
    const bool isCounter = client.key % 2 == 1;
    if (m_random.chance(isCounter ? 0.1 : 0.6))
        call.ifVersion = m_random.chance(0.3) ? 0 : client.seen[client.key];
    if (m_random.chance(isCounter ? 0.03 : 0.3))
        return call;
    call.expires = m_random.chance(m_scenario.own.ttl);
    if (isCounter)
        call.kind = RegisterCall::Kind::Increment;
    else
        call.written = m_keys[client.key] + "=w" + QByteArray::number(m_callCount);
    return call;
}

void StrictClients::next(Client& client)
{
    const Duration turn = m_scenario.keyTurn;
    client.key =
        (turn > 0ns ? quint64(m_cluster.queue().now().sinceStart / turn) : m_random.next()) % m_keys.size();
    record(client, draw(client));
    sendAnywhere(client);
}

void StrictClients::record(Client& client, RegisterCall call)
{
    call.client = int(&client - m_clients.data());
    call.called = qint64(m_cluster.queue().eventsRun());
    call.end = RegisterCall::End::Failed;
    client.call = m_calls[client.key].size();
    client.request = requestFor(keyOf(m_keys[client.key]), call);
    client.isInDoubt = false;
    client.attempts = 0;
    m_calls[client.key].push_back(std::move(call));
    ++m_callCount;
}

void StrictClients::sendAnywhere(Client& client)
{
    const int node = int(m_random.below(quint64(m_cluster.size())));
    if (m_cluster.isUp(node) && !m_cluster.isPaused(node))
        send(client, node, m_scenario.timeout);
    else
        later(client, &StrictClients::sendAnywhere);
}

PutRequest StrictClients::requestFor(const Key& key, const RegisterCall& call)
{
    PutRequest request{.key = key,
                       .content = call.written,
                       .context = {},
                       .options = {},
                       .idempotencyId = m_random.chance(0.7) ? QByteArray::number(m_callCount) : QByteArray(),
                       .ttl = call.expires ? Ttl(1 + m_random.below(1000)) : noTtl};
    // The checker lets a short lease end at any time, and a long one never.
    const bool hasValue = request.content || call.kind == RegisterCall::Kind::Increment;
    if (!call.expires && hasValue && call.called % 2 == 0 && keepsTtls(m_scenario))
        request.ttl = longTtl;
    if (call.kind == RegisterCall::Kind::Increment) {
        request.content = QByteArray();
        request.increment = call.by;
    }
    if (call.ifVersion == 0 && m_random.chance(0.5))
        request.precondition = Precondition::Absent;
    else if (call.ifVersion)
        request.context.raise(strictActor, std::max(*call.ifVersion, absentVersion));
    return request;
}

void StrictClients::send(Client& client, int node, Duration timeout)
{
    client.node = node;
    const auto done = [this, &client](const RequestResult<PutResponse>& result) { answered(client, result); };
    PutRequest request = *client.request;
    request.options.timeout = timeout;
    if (callOf(client).kind != RegisterCall::Kind::Read)
        m_cluster.node(node).requests().put(std::move(request), done);
    else
        m_cluster.node(node).requests().get({request.key, request.options},
                                            [done](const RequestResult<GetResponse>& result) {
                                                done(result.transform([](const GetResponse& read) {
                                                    return PutResponse{{}, read.siblings, {}};
                                                }));
                                            });
    m_cluster.touched(node);
}

// Only a success ends the doubt about an earlier attempt, which may still be under way.
void StrictClients::answered(Client& client, const RequestResult<PutResponse>& result)
{
    constexpr int mostAttempts = 4;
    RegisterCall& call = callOf(client);
    const int node = std::exchange(client.node, std::nullopt).value_or(0);
    const std::optional<SiblingSet> shown = result ? result->siblings : result.error().present;
    client.isInDoubt = !result && (client.isInDoubt || result.error().mayExist);
    call.returned = qint64(m_cluster.queue().eventsRun());
    m_lastError = result ? QString() : result.error().error.message;
    if (client.isInDoubt) {
        call.end = RegisterCall::End::Unknown;
    } else if (shown) {
        call.end = result ? RegisterCall::End::Ok : RegisterCall::End::Refused;
        noteAnswer(call, *shown);
        client.seen[client.key] = call.value ? call.version : 0;
    }
    if (m_trace.isOn())
        m_trace.line(m_cluster.queue(), u"CLIENT %1 through %2, since #%3: %4. %5"_s.arg(
                                            QString::fromUtf8(m_keys[client.key]), nodeName(node),
                                            QString::number(call.called), describe(call), m_lastError));
    const bool repeats = client.isInDoubt && !shown && !client.request->idempotencyId.isEmpty() &&
                         ++client.attempts < mostAttempts;
    later(client, repeats ? &StrictClients::sendAnywhere : &StrictClients::next);
}

void StrictClients::noteAnswer(RegisterCall& call, const SiblingSet& shown)
{
    if (shown.siblingCount() > 1)
        object(16, u"an answer has siblings"_s);
    for (const Sibling& version : shown.siblings()) {
        call.value = version.tombstone ? RegisterCall::Value() : version.value;
        call.version = version.dot.counter;
    }
}

void StrictClients::recordPage(const KeyInterval& covered, const RangePage& page, quint64 called)
{
    if (!namesItsKeys(page))
        return;
    for (size_t key = 0; key < m_keys.size(); ++key) {
        if (!covered.contains(m_keys[key]))
            continue;
        RegisterCall read{.client = rangeClient,
                          .called = qint64(called),
                          .returned = qint64(m_cluster.queue().eventsRun()),
                          .end = RegisterCall::End::Ok};
        if (const RangeItem* item = itemOf(page, m_keys[key])) {
            noteAnswer(read, item->siblings);
            read.isNameOnly = !read.value;
        }
        m_calls[key].push_back(std::move(read));
    }
}

void StrictClients::probe()
{
    std::vector<int> serving;
    for (int node = 0; node < m_cluster.size(); ++node) {
        if (m_cluster.isUp(node) && m_cluster.node(node).status().isServing())
            serving.push_back(node);
    }
    Client& client = m_clients.front();
    for (client.key = 0; client.key < m_keys.size(); ++client.key) {
        for (const RegisterCall& call : {RegisterCall{}, RegisterCall{.kind = RegisterCall::Kind::Write}}) {
            record(client, call);
            send(client, serving.at(m_random.below(serving.size())), 20s);
            if (!m_cluster.runUntil([this] { return isIdle(); }) ||
                callOf(client).end != RegisterCall::End::Ok)
                return object(11, u"%1 fails after healing: %2"_s.arg(QString::fromUtf8(m_keys[client.key]),
                                                                      m_lastError));
        }
    }
}

void StrictClients::object(int rule, const QString& what)
{
    m_violations.push_back({rule, what, {m_cluster.queue().now(), m_cluster.queue().eventsRun(), 0}});
}

std::vector<Violation> StrictClients::violations() const
{
    std::vector<Violation> found;
    for (size_t key = 0; key < m_keys.size(); ++key) {
        const auto [verdict, stuckAt] = checkLinearizable(m_calls[key]);
        if (verdict == Linearizability::Verdict::Holds)
            continue;
        const RegisterCall& call = m_calls[key][stuckAt];
        const QString what = verdict == Linearizability::Verdict::Violated
                                 ? u"%1 is not linearizable: %2"_s
                                 : u"the checker gives up on %1: %2"_s;
        found.push_back(
            {16, what.arg(QString::fromUtf8(m_keys[key]), describe(call)), {{}, quint64(call.returned), 0}});
    }
    found.insert(found.end(), m_violations.begin(), m_violations.end());
    return found;
}

quint64 StrictClients::fingerprint() const
{
    size_t print = 0;
    for (const std::vector<RegisterCall>& calls : m_calls) {
        for (const RegisterCall& call : calls)
            print = qHashMulti(print, call.returned, call.version);
    }
    return print;
}

} // namespace ringmaster::sim
