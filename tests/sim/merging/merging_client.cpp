// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/merging/merging_client.h"

#include "tests/sim/merging/merge_checker.h"
#include "tests/sim/merging/order_checker.h"
#include "tests/sim/recorded_answer.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

// The fewest primaries of the key that any running node reaches.
int fewestReached(VirtualCluster& cluster, const Key& key)
{
    int fewest = cluster.size();
    for (int node = 0; node < cluster.size(); ++node) {
        if (!cluster.isUp(node) || cluster.node(node).status().ring().isEmpty())
            continue;
        const std::vector<NodeId>& primaries =
            cluster.node(node).status().ring().preferenceList(slotOf(Partitioner::Md5, key));
        const auto isReached = [&primaries](const MemberView& view) {
            return view.reachable && std::ranges::count(primaries, view.member.id) > 0;
        };
        fewest = std::min(
            fewest, int(std::ranges::count_if(cluster.node(node).status().members().members, isReached)));
    }
    return fewest;
}

} // namespace

MergingClient::MergingClient(MergingPorts ports, MergingKey key, quint64 seed)
    : m_ports(ports)
    , m_key(std::move(key))
    , m_random(seed)
{}

Moment MergingClient::now() const
{
    return {m_ports.cluster.queue().now(), m_ports.cluster.queue().eventsRun(), m_ports.history.steps()};
}

bool MergingClient::isIdle() const
{
    return std::ranges::none_of(m_unanswered, [this](const auto& call) {
        const int node = m_key.calls[size_t(call.first)].operation.node;
        return m_ports.cluster.isUp(node) && m_ports.cluster.startedAt(node) == call.second;
    });
}

std::optional<int> MergingClient::pickNode(bool mustServe)
{
    VirtualCluster& cluster = m_ports.cluster;
    std::vector<int> awake;
    for (int node = 0; node < cluster.size(); ++node) {
        if (cluster.isUp(node) && !cluster.isPaused(node) &&
            (!mustServe || cluster.node(node).status().isServing()))
            awake.push_back(node);
    }
    return awake.empty() ? std::nullopt : std::optional(awake[m_random.below(awake.size())]);
}

// Also notes what the options promise.
RequestOptions MergingClient::drawOptions(Operation& operation)
{
    const Scenario& scenario = m_ports.scenario;
    RequestOptions options{.timeout = operation.isFinal ? 20s : scenario.timeout};
    if (isStrict())
        return options;
    options.sloppy = !operation.isFinal && scenario.sloppy != m_random.chance(0.25);
    const int least = operation.isWriting() ? scenario.leastWriteQuorum : 1;
    if (operation.isFinal)
        options.quorum = m_ports.cluster.node(operation.node).status().ring().replicas();
    else if (m_random.chance(scenario.own.quorum))
        options.quorum = least + int(m_random.below(quint64(scenario.replicas - least) + 1));
    operation.quorum =
        options.quorum.value_or(operation.isWriting() ? scenario.writeQuorum : scenario.readQuorum);
    operation.primaries = options.sloppy ? 0 : operation.quorum;
    return options;
}

OpId MergingClient::record(MergingCall call)
{
    call.operation.id = OpId(m_key.calls.size());
    call.operation.key = m_key.name;
    return m_key.calls.emplace_back(std::move(call)).operation.id;
}

void MergingClient::send(MergingCall call, const Then& then)
{
    const std::optional<int> node = pickNode(call.operation.isFinal);
    if (!node)
        return;
    if (isStrict() && !call.operation.isFinal &&
        std::ranges::count_if(m_key.calls, &MergingCall::isInDoubt) >= mostWritesInDoubt)
        call = {};
    call.operation.node = *node;
    call.operation.began = now();
    if (!isStrict() && m_ports.scenario.keepsItsRing() &&
        std::ranges::count(call.changes, ItemChange::Verb::Remove, &ItemChange::verb) > 0)
        call.primariesRead = m_ports.scenario.replicas - m_ports.scenario.writeQuorum + 1;
    attempt(record(std::move(call)), 1, then);
}

void MergingClient::attempt(OpId id, int number, const Then& then)
{
    constexpr int mostAttempts = 4;
    MergingCall& call = m_key.calls[size_t(id)];
    const int node = call.operation.node;
    PutRequest request = m_key.requestFor(call);
    request.options = drawOptions(call.operation);
    if (isStrict())
        request.idempotencyId = QByteArray::number(id);
    m_unanswered[id] = m_ports.cluster.startedAt(node);
    watchReach(id);
    const auto done = [this, id, number, then](const RequestResult<PutResponse>& result) {
        m_unanswered.erase(id);
        noteAnswer(id, result);
        if (then && m_key.calls[size_t(id)].shown)
            then(id);
        if (!isStrict() || !m_key.calls[size_t(id)].isInDoubt() || number == mostAttempts)
            return;
        m_ports.cluster.queue().after(0ns, [this, id, number, then] {
            if (const std::optional<int> other = pickNode(false)) {
                m_key.calls[size_t(id)].operation.node = *other;
                attempt(id, number + 1, then);
            }
        });
    };
    if (call.operation.isWriting())
        m_ports.cluster.node(node).requests().put(std::move(request), done);
    else
        m_ports.cluster.node(node).requests().get({request.key, request.options},
                                                  [done](const RequestResult<GetResponse>& got) {
                                                      done(got.transform([](const GetResponse& read) {
                                                          return PutResponse{{}, read.siblings, read.quorum};
                                                      }));
                                                  });
    m_ports.cluster.touched(node);
}

// A removal reads only the primaries that are reachable.
void MergingClient::watchReach(OpId id)
{
    MergingCall& call = m_key.calls[size_t(id)];
    if (call.primariesRead <= 1)
        return;
    const bool isSlow = now().time - call.operation.began.time > 200ms; // too dear to watch
    call.primariesRead =
        isSlow ? 1 : std::clamp(fewestReached(m_ports.cluster, keyOf(m_key.name)), 1, call.primariesRead);
    if (m_unanswered.contains(id))
        m_ports.cluster.queue().after(5ms, [this, id] { watchReach(id); });
}

void MergingClient::noteAnswer(OpId id, const RequestResult<PutResponse>& result)
{
    MergingCall& call = m_key.calls[size_t(id)];
    Operation& operation = call.operation;
    const bool isRepeated = operation.outcome == Outcome::MayExist;
    operation.ended = now();
    operation.error = result ? QString() : result.error().error.message;
    if (result) {
        operation.outcome = Outcome::Acknowledged;
        noteSuccess(call, *result);
    } else if (!isRepeated) {
        operation.outcome = failureOf(result.error()).outcome;
    }
    if (isRepeated)
        call.shown.reset(); // a receipt does not keep the value
    if (!result && operation.isFinal)
        m_violations.push_back({3, u"fails after healing: "_s + describe(call), operation.ended});
    if (m_ports.trace.isOn())
        m_ports.trace.line(m_ports.cluster.queue(), u"MERGING "_s + describe(call));
}

void MergingClient::noteSuccess(MergingCall& call, const PutResponse& response)
{
    Operation& operation = call.operation;
    const SiblingSet& set = response.siblings;
    operation.got = plain(set.context());
    operation.answer = answerOf(set).answer;
    operation.holders = holdersOf(response.quorum, m_ports.cluster.size());
    if (m_ports.scenario.keepsItsRing())
        operation.primaries = std::max(
            operation.primaries, int(std::ranges::count(operation.holders, false, &Holder::isFallback)));
    if (operation.isWriting())
        operation.dot = Label{response.dot.actor.value, response.dot.counter};
    else
        ++operation.ended.step; // it ends after whatever has happened since the last step
    call.shown = m_key.itemsIn(set);
    if (!call.shown)
        m_violations.push_back(
            {2, u"not one sibling of the key's type: "_s + describe(call), operation.ended});
    m_tally.writes += operation.isWriting() ? 1 : 0;
    m_tally.joins += std::ranges::count(operation.answer, false, &Seen::tombstone) > 1 ? 1 : 0;
    m_tally.recreated += set.hasValue() && std::exchange(m_isReaped, false) ? 1 : 0;
}

RangeCallback MergingClient::recordPage(const PageCall& page)
{
    return [this, page, began = now()](const RequestResult<RangePage>& answer) {
        if (!answer || !namesItsKeys(*answer) || !coveredBy(page.request, *answer).contains(m_key.name))
            return;
        const RangeItem* item = itemOf(*answer, m_key.name);
        if (item && page.request.detail != RangeRequest::Detail::Values)
            return;
        MergingCall read;
        read.operation.node = page.node;
        read.operation.began = began;
        read.operation.quorum = page.request.options.quorum.value_or(m_ports.scenario.readQuorum);
        read.operation.primaries = m_ports.scenario.mayHaveFallbacks() ? 0 : read.operation.quorum;
        noteAnswer(record(std::move(read)), PutResponse{{}, item ? item->siblings : SiblingSet(), {}});
    };
}

std::vector<Violation> MergingClient::violations(const Promises& promises) const
{
    std::vector<Violation> found = isStrict() ? checkOrder(m_key.calls) : checkMerges(m_key.calls, promises);
    found.insert(found.end(), m_violations.begin(), m_violations.end());
    return found;
}

} // namespace ringmaster::sim
