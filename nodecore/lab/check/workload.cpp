// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/workload.h"

#include "nodecore/lab/check/recorded_answer.h"

namespace ringmaster::check {

using history::Operation;
using history::OpKind;
using history::Outcome;

namespace {

constexpr int requestTimeoutMs = 1000; // short, so that a frozen node holds no client for long

ClientOptions optionsFor(const Operation& operation)
{
    return {.quorum = operation.quorum,
            .primaryQuorum = operation.primaries,
            .sloppy = operation.primaries < operation.quorum,
            .timeoutMs = requestTimeoutMs};
}

constexpr std::chrono::milliseconds pauseAfterFailedClosing{100};

} // namespace

Workload::Workload(QByteArray prefix, ClusterSnapshot cluster, quint64 seed)
    : m_prefix(std::move(prefix))
    , m_cluster(std::move(cluster))
    , m_replicas(replicasIn(m_cluster))
    , m_random(seed)
{}

void Workload::follow(const ClusterSnapshot& cluster)
{
    if (replicasIn(cluster) == 0)
        return;
    const Continuity continuity = continuityBetween(m_cluster, cluster);
    for (auto& [number, key] : m_keys)
        key.record.weaken(continuity);
    m_cluster = cluster;
    m_replicas = replicasIn(cluster);
}

bool Workload::chance(double probability)
{
    return std::bernoulli_distribution(probability)(m_random);
}

std::optional<Request> Workload::next(int client, const QString& node, MonoTime now)
{
    if (m_hasSuspects)
        return std::nullopt;
    if (std::optional<Request> closing = nextClosing(client, node, now))
        return closing;
    if (m_phase != Phase::Running)
        return std::nullopt;
    const quint64 number = pickActiveKey();
    LiveKey& key = m_keys.at(number);
    const Session& session = key.sessions[size_t(client)];
    Operation operation = drawOperation(session);
    operation.client = client;
    operation.began.time = now;
    Request request = begin(number, std::move(operation), session, node);
    if (key.record.operations().size() == operationsPerKey)
        std::erase(m_active, number);
    return request;
}

quint64 Workload::pickActiveKey()
{
    while (m_active.size() < activeKeys) {
        const quint64 number = ++m_lastKey;
        KeyRecord record(m_prefix + QByteArray::number(number), m_replicas);
        record.weaken(continuityBetween(m_cluster, m_cluster));
        m_keys.emplace(number, LiveKey{std::move(record)});
        m_active.push_back(number);
    }
    return m_active[m_random() % m_active.size()];
}

// Most requests are strict majorities, because only they bind reads. A sloppy write still needs one primary,
// so that a final read must see it even while hints are under way.
Operation Workload::drawOperation(const Session& session)
{
    Operation operation;
    if (session.mustMerge && chance(0.3))
        operation.kind = OpKind::Write;
    else if (chance(0.4))
        operation.kind = session.answer && chance(0.35) ? OpKind::Delete : OpKind::Write;
    if (operation.kind == OpKind::Delete || (operation.kind == OpKind::Write && chance(0.9)))
        operation.basedOn = session.answer;
    operation.quorum = m_replicas / 2 + 1;
    const bool isSloppy = chance(0.25);
    operation.primaries = !isSloppy ? operation.quorum : operation.isWriting() ? 1 : 0;
    return operation;
}

Request Workload::begin(quint64 number, Operation operation, const Session& session, const QString& node)
{
    LiveKey& key = m_keys.at(number);
    if (operation.kind == OpKind::Write) {
        const auto earlier = std::ranges::count(key.record.operations(), OpKind::Write, &Operation::kind);
        operation.value = 'v' + QByteArray::number(qint64(earlier) + 1);
    }
    if (operation.basedOn)
        operation.sent = contextSentAfter(key.record.at(*operation.basedOn));
    ++key.running;
    return {.keyNumber = number,
            .id = key.record.begin(operation, node),
            .key = key.record.key(),
            .kind = operation.kind,
            .value = operation.value,
            .context = operation.basedOn ? session.context : QByteArray(),
            .options = optionsFor(operation)};
}

void Workload::answered(const Request& request, const ClientResult<ClientValue>& result, MonoTime now)
{
    const quint64 number = request.keyNumber;
    LiveKey& key = m_keys.at(number);
    --key.running;
    ++m_counts.operations;
    m_counts.failed += !result;
    if (!result && key.record.at(request.id).isFinal) {
        key.record.dropLastRead();
        closingFailed(number, now);
        return settle();
    }
    Operation answer = recordedAnswer(key.record.at(request.id), result);
    answer.ended.time = now;
    m_hadUnclearWrite |= !result && answer.outcome == Outcome::MayExist;
    key.record.end(request.id, std::move(answer));
    if (!key.isSuspect && !key.record.judge(request.id, m_counts))
        m_hasSuspects = key.isSuspect = true;

    const Operation& operation = key.record.at(request.id);
    const Session session =
        operation.answered() ? Session{request.id, result->context, operation.answer.size() > 1} : Session();
    if (!key.isActive && !result)
        closingFailed(number, now);
    else if (!key.isActive)
        afterClosing(number, session, now);
    else if (key.running == 0 && std::ranges::count(m_active, number) == 0)
        rest(number, now + restTime);
    else if (operation.answered())
        key.sessions[size_t(operation.client)] = session;
    settle();
}

std::optional<Witness> Workload::decide(const QList<ClusterSnapshot>& views)
{
    Continuity continuity = Continuity::Steady;
    for (const ClusterSnapshot& view : views)
        continuity = std::max(continuity, continuityBetween(m_cluster, view));
    std::optional<Witness> witness;
    for (auto& [number, key] : m_keys) {
        key.record.weaken(continuity);
        if (std::exchange(key.isSuspect, false) && !witness)
            witness = key.record.witness();
    }
    m_hasSuspects = false;
    if (witness) {
        windDown();
        m_phase = Phase::GivingUp;
    }
    settle();
    return witness;
}

size_t Workload::operationsKept() const
{
    size_t kept = 0;
    for (const auto& [number, key] : m_keys)
        kept += key.record.operations().size();
    return kept;
}

std::optional<Request> Workload::nextClosing(int client, const QString& node, MonoTime now)
{
    if (m_resting.empty())
        return std::nullopt;
    const quint64 number = m_resting.front();
    LiveKey& key = m_keys.at(number);
    const bool isCrowded = m_resting.size() > maxRestingKeys / 2;
    if (m_phase == Phase::Running && (now < m_noClosingBefore || (now < key.restsUntil && !isCrowded)))
        return std::nullopt;
    m_resting.pop_front();
    Operation operation = closingOperation(key);
    operation.client = client;
    operation.began.time = now;
    const Session session = std::exchange(key.toDelete, std::nullopt).value_or(Session());
    return begin(number, std::move(operation), session, node);
}

Operation Workload::closingOperation(const LiveKey& key) const
{
    Operation operation;
    if (key.toDelete) {
        operation.kind = OpKind::Delete;
        operation.basedOn = key.toDelete->answer;
    }
    operation.isFinal = !key.toDelete;
    operation.primaries = operation.quorum = operation.isFinal ? m_replicas : m_replicas / 2 + 1;
    return operation;
}

// session: the answer to the final read or the delete that has just ended.
void Workload::afterClosing(quint64 number, const Session& session, MonoTime now)
{
    LiveKey& key = m_keys.at(number);
    const Operation& last = key.record.operations().back();
    if (!last.isFinal || key.isSuspect)
        return rest(number, now + restTime);
    if (last.isAbsent())
        return retire(number);
    key.toDelete = session;
    key.restsUntil = now;
    m_resting.push_front(number);
}

void Workload::closingFailed(quint64 number, MonoTime now)
{
    if (m_phase == Phase::WindingDown)
        m_phase = Phase::GivingUp;
    m_noClosingBefore = now + pauseAfterFailedClosing;
    rest(number, now);
}

void Workload::rest(quint64 number, MonoTime until)
{
    LiveKey& key = m_keys.at(number);
    key.isActive = false;
    key.sessions = {};
    key.restsUntil = until;
    if (key.record.operations().size() >= operationsPerKey + maxClosingOperations && !key.isSuspect)
        return abandon(number);
    m_resting.push_back(number);
}

void Workload::retire(quint64 number)
{
    const KeyRecord& record = m_keys.at(number).record;
    if (record.continuity() == Continuity::Steady) {
        ++m_counts.verifiedKeys;
        m_counts.of(Promise::NoWriteLost) +=
            std::ranges::count_if(record.operations(), [](const Operation& operation) {
                return operation.kind == OpKind::Write && operation.answered();
            });
    } else {
        ++m_counts.unverifiedKeys;
    }
    m_keys.erase(number);
}

void Workload::abandon(quint64 number)
{
    ++m_counts.unverifiedKeys;
    m_abandoned.append(m_keys.at(number).record.key());
    m_keys.erase(number);
}

// Gives up the resting keys for which there is no room or no hope. Suspects must stay until decide().
void Workload::settle()
{
    const size_t room = m_phase == Phase::GivingUp ? 0 : maxRestingKeys;
    while (!m_hasSuspects && m_resting.size() > room) {
        abandon(m_resting.front());
        m_resting.pop_front();
    }
}

void Workload::windDown()
{
    if (m_phase != Phase::Running)
        return;
    m_phase = Phase::WindingDown;
    for (const quint64 number : std::exchange(m_active, {})) {
        if (m_keys.at(number).record.operations().empty())
            m_keys.erase(number);
        else if (m_keys.at(number).running == 0)
            rest(number, {});
    }
}

} // namespace ringmaster::check
