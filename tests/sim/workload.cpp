// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/workload.h"

#include "nodecore/engine/version/context_token.h"
#include "tests/sim/copies.h"
#include "tests/sim/recorded_answer.h"
#include "tests/sim/recording/run_recorder.h"

#include <algorithm>

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

constexpr double emptyValues = 0.03;

Precondition preconditionOf(ConditionKind kind)
{
    switch (kind) {
    case ConditionKind::None:
        break;
    case ConditionKind::Absent:
        return Precondition::Absent;
    case ConditionKind::Unchanged:
        return Precondition::Unchanged;
    }
    return Precondition::None;
}

} // namespace

Workload::Workload(VirtualCluster& cluster, const Scenario& scenario, History& history, Trace& trace,
                   quint64 seed)
    : m_cluster(cluster)
    , m_scenario(scenario)
    , m_history(history)
    , m_trace(trace)
    , m_random(seed ^ 0x776f726b6c6f6164ULL)
    , m_conditions(seed ^ 0x636f6e646974696fULL)
{
    for (int i = 0; i < scenario.keys; ++i)
        m_keys.push_back("k" + QByteArray::number(i));
    for (int i = 0; i < scenario.clients; ++i)
        m_clients.push_back({i, {}});
}

void Workload::begin()
{
    m_stopped = false;
    m_isProbing = false;
    for (Client& client : m_clients)
        later(client);
}

void Workload::later(Client& client)
{
    m_cluster.queue().after(m_random.between(1ms, m_scenario.thinkTime), [this, &client] { act(client); });
}

// A node without the cluster's secrets cannot answer requests for keys.
bool Workload::takesRequests(int node) const
{
    return m_cluster.isUp(node) && !m_cluster.isPaused(node) &&
           !m_cluster.node(node).requests().secrets().isEmpty();
}

std::optional<int> Workload::pickNode()
{
    std::vector<int> awake;
    for (int i = 0; i < m_cluster.size(); ++i) {
        if (takesRequests(i))
            awake.push_back(i);
    }
    if (awake.empty())
        return std::nullopt;
    if (m_random.chance(m_scenario.toYoungest))
        return *std::max_element(awake.begin(), awake.end(), [this](int a, int b) {
            return m_cluster.startedAt(a) < m_cluster.startedAt(b);
        });
    return awake[m_random.below(awake.size())];
}

void Workload::act(Client& client)
{
    if (m_stopped)
        return;
    const std::optional<int> picked = pickNode();
    if (!picked)
        return later(client);
    const int node = *picked;
    const QByteArray key = pickKey();
    const Next done = [this, &client](const Session&) { later(client); };
    const auto thenWrite = [this, &client, node, key, done](bool isDelete) {
        return
            [=, this, &client](const Session& session) { write(client, node, key, isDelete, session, done); };
    };
    const OperationMix& operations = m_scenario.operations;
    int draw = static_cast<int>(m_random.below(quint64(operations.sum())));
    if ((draw -= operations.read) < 0)
        return read(client, node, key, done);
    if ((draw -= operations.modify) < 0)
        return read(client, node, key, thenWrite(false));
    if ((draw -= operations.writeAgain) < 0)
        return write(client, node, key, false, client.sessions[key], done);
    if ((draw -= operations.blind) < 0)
        return write(client, node, key, false, {}, done);
    if ((draw -= operations.remove) < 0)
        return read(client, node, key, thenWrite(true));
    if ((draw -= operations.recreate) < 0)
        return write(client, node, key, true, client.sessions[key], thenWrite(false));
    if ((draw -= operations.list) < 0)
        return list(&client, node);
    askPlacement(client, node, key);
}

QByteArray Workload::pickKey()
{
    if (m_scenario.keyTurn == 0ns)
        return m_keys[m_random.below(m_keys.size())];
    const auto turn = static_cast<size_t>(m_cluster.queue().now().sinceStart / m_scenario.keyTurn);
    return m_keys[turn % m_keys.size()];
}

RequestOptions Workload::drawOptions(int leastQuorum)
{
    const auto upTo = [this](int least) {
        return least + static_cast<int>(m_random.below(quint64(m_scenario.replicas - least + 1)));
    };
    RequestOptions options;
    if (m_isProbing)
        return options;
    options.sloppy = m_scenario.sloppy != m_random.chance(m_scenario.own.otherSloppiness);
    options.timeout = m_scenario.timeout;
    if (m_random.chance(m_scenario.own.quorum))
        options.quorum = upTo(leastQuorum);
    if (m_random.chance(m_scenario.own.primaryQuorum))
        options.primaryQuorum = upTo(0);
    return options;
}

Operation Workload::operationWith(const RequestOptions& options, int standard) const
{
    Operation operation;
    operation.isProbe = m_isProbing;
    operation.quorum = options.quorum.value_or(standard);
    operation.primaries = options.primaryQuorum.value_or(0);
    if (!options.sloppy)
        operation.primaries = std::max(operation.primaries, operation.quorum);
    return operation;
}

// A write without a context can only require that the key is absent.
Condition Workload::drawCondition(const Session& session, bool isSloppy)
{
    if (m_isProbing || !m_conditions.chance(m_scenario.own.condition))
        return {};
    const bool isUnchanged = session.answer && m_conditions.chance(0.7);
    return {.kind = isUnchanged ? ConditionKind::Unchanged : ConditionKind::Absent,
            .quorum = m_scenario.readQuorum,
            .primaries = isSloppy ? 0 : m_scenario.readQuorum};
}

bool Workload::drawReplacesAll(const Operation& write)
{
    const double share = m_scenario.own.replacesAll;
    const bool isPossible = share > 0 && !m_isProbing && write.kind == OpKind::Write &&
                            write.condition.kind == ConditionKind::None;
    return isPossible && m_conditions.chance(share);
}

Ttl Workload::drawTtl(const Operation& write)
{
    const double share = m_scenario.own.ttl;
    if (share == 0 || write.kind != OpKind::Write || !m_conditions.chance(share))
        return noTtl;
    if (m_conditions.chance(0.25))
        return 1h;
    return std::chrono::ceil<Ttl>(
        m_conditions.between(1ms, m_conditions.chance(0.5) ? 300ms : longestShortTtl));
}

QByteArray Workload::drawValue(const QByteArray& key)
{
    if (m_random.chance(emptyValues) && m_hadEmpty.insert(key).second)
        return QByteArrayLiteral("");
    QByteArray value = key + "=w" + QByteArray::number(++m_values);
    if (!m_isProbing && m_random.chance(m_scenario.values.longOnes)) {
        const qsizetype length =
            static_cast<qsizetype>(m_random.below(quint64(m_scenario.values.most) * 9 / 8));
        value.append(std::max<qsizetype>(0, length - value.size()), '.');
    }
    return value;
}

Moment Workload::now() const
{
    return {m_cluster.queue().now(), m_cluster.queue().eventsRun(), 0};
}

OpId Workload::began(Operation operation)
{
    operation.began = now();
    const OpId id = m_history.begin(std::move(operation));
    trace(id);
    return id;
}

bool Workload::ended(OpId id, Operation answer)
{
    if (m_underWay.erase(id) == 0)
        return false;
    answer.ended = now();
    m_history.end(id, std::move(answer));
    trace(id);
    return true;
}

void Workload::trace(OpId id)
{
    if (RunRecorder* recorder = m_trace.recorder())
        recorder->operation(m_history.at(id));
    if (m_trace.isOn())
        m_trace.line(m_cluster.queue(), QStringLiteral("CLIENT ") + describe(m_history.at(id)));
}

namespace {

// The Redis port tries the short way first.
void getByEitherWay(Node& node, GetRequest request, bool triesShortWay, GetCallback done)
{
    const auto local = triesShortWay ? node.requests().getLocally({&request.key, 1}, request.options)
                                     : std::vector<LocalValue>();
    if (local.empty())
        return node.requests().get(std::move(request), std::move(done));
    GetResponse response;
    response.quorum.answered.push_back({node.id()});
    if (!local.front().set.isEmpty())
        response.siblings = SiblingSet::decodeForRepair(request.key, local.front().set).value();
    done(std::move(response));
}

} // namespace

void Workload::read(Client& client, int node, const QByteArray& key, Next next)
{
    const RequestOptions options = drawOptions(1);
    Operation operation = operationWith(options, m_scenario.readQuorum);
    operation.client = client.number;
    operation.node = node;
    operation.key = key;
    const OpId id = began(std::move(operation));
    m_underWay[id] = &client;
    getByEitherWay(
        m_cluster.node(node), {keyOf(key), options}, id % 2 == 0,
        [this, id, node, key, &client, next = std::move(next)](const RequestResult<GetResponse>& got) {
            Operation answer = got ? answerOf(got->siblings) : failureOf(got.error());
            if (got)
                answer.holders = holdersOf(got->quorum, m_cluster.size());
            if (!ended(id, std::move(answer)))
                return;
            if (!got)
                return later(client);
            client.sessions[key] = sessionAfter(id, node, key, got->siblings);
            next(client.sessions[key]);
        });
    m_cluster.touched(node);
}

// The token that the node's API returns to the client.
Workload::Session Workload::sessionAfter(OpId id, int node, const QByteArray& key,
                                         const SiblingSet& set) const
{
    ReadLimits limits;
    limits.contextEntries = m_scenario.contextEntries;
    return {encodeContextToken(readView(set, limits).context, keyOf(key),
                               m_cluster.node(node).requests().secrets()),
            id};
}

void Workload::write(Client& client, int node, const QByteArray& key, bool isDelete, const Session& session,
                     Next next)
{
    if (!takesRequests(node))
        return later(client); // the node stopped between two requests
    const Result<VersionVector> context =
        decodeContextToken(session.token, keyOf(key), m_cluster.node(node).requests().secrets());
    if (!context) {
        if (!m_refusedToken)
            m_refusedToken = QStringLiteral("%1, of %2: %3")
                                 .arg(nodeName(node), QString::fromUtf8(key), context.error().message);
        client.sessions.erase(key);
        return later(client);
    }
    const RequestOptions options = drawOptions(m_scenario.leastWriteQuorum);
    Operation operation = operationWith(options, m_scenario.writeQuorum);
    operation.client = client.number;
    operation.node = node;
    operation.key = key;
    operation.kind = isDelete ? OpKind::Delete : OpKind::Write;
    operation.basedOn = session.answer;
    operation.sent = plain(*context);
    operation.condition = drawCondition(session, options.sloppy);
    operation.replacesAll = drawReplacesAll(operation);
    if (operation.replacesAll) {
        operation.basedOn = std::nullopt;
        operation.sent = {};
    }
    PutRequest request{keyOf(key), std::nullopt, operation.replacesAll ? VersionVector() : *context, options};
    request.precondition = preconditionOf(operation.condition.kind);
    request.replacesAll = operation.replacesAll;
    operation.ttl = request.ttl = drawTtl(operation);
    if (!isDelete)
        operation.value = *(request.content = drawValue(key));
    const OpId id = began(std::move(operation));
    request.wantsOwnContext = id % 2 == 0 && !request.replacesAll;
    m_underWay[id] = &client;
    const auto done = [this, id, node, key, &client,
                       next = std::move(next)](const RequestResult<PutResponse>& put) {
        Operation answer = put ? answerOf(put->siblings) : failureOf(put.error());
        if (put) {
            answer.dot = Label{put->dot.actor.value, put->dot.counter};
            answer.holders = holdersOf(put->quorum, m_cluster.size());
            answer.copies = distinctCopies(durableCopies(m_cluster, keyOf(key)), *answer.dot);
        } else if (answer.isRefused) {
            answer.holders = holdersOf(put.error().quorum, m_cluster.size());
        }
        if (!ended(id, std::move(answer)))
            return;
        if (!put) {
            if (put.error().present)
                client.sessions[key] = sessionAfter(id, node, key, *put.error().present);
            return later(client);
        }
        client.sessions[key] = sessionAfter(id, node, key, put->siblings);
        next(client.sessions[key]);
    };
    m_cluster.node(node).requests().put(std::move(request), done);
    m_cluster.touched(node);
}

void Workload::nodeCrashed(int node)
{
    std::vector<std::pair<OpId, Client*>> lost;
    for (const auto& [id, client] : m_underWay) {
        if (m_history.at(id).node == node)
            lost.emplace_back(id, client);
    }
    for (const auto& [id, client] : lost) {
        Operation answer;
        answer.outcome = m_history.at(id).isWriting() ? Outcome::MayExist : Outcome::NotDone;
        answer.error = QStringLiteral("the connection was lost");
        ended(id, std::move(answer));
        if (client)
            later(*client);
    }
}

int Workload::underWayAt(int node) const
{
    return static_cast<int>(
        std::count_if(m_underWay.begin(), m_underWay.end(),
                      [this, node](const auto& each) { return m_history.at(each.first).node == node; }));
}

} // namespace ringmaster::sim
