// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/live_checker.h"

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"

#include <QRandomGenerator>

namespace ringmaster::check {

namespace {

constexpr std::chrono::milliseconds tickInterval{20};
// Requests that are overdue by more than this are not made up for.
constexpr std::chrono::milliseconds longestBacklog{100};
constexpr std::chrono::seconds avoidSilentMember{2};

} // namespace

KeyKind checkableKind(const ClusterSnapshot& cluster, KeyKind wanted)
{
    if (cluster.strict.covers(commonPrefix))
        return KeyKind::Strict;
    return cluster.strict.isEmpty() ? KeyKind::Ordinary : wanted;
}

QByteArray checkPrefix(const ClusterSnapshot& cluster, KeyKind wanted)
{
    const bool needsMore = wanted == KeyKind::Strict && !cluster.strict.covers(commonPrefix);
    return (needsMore ? cluster.strict.all().value(0) : QByteArray()) + commonPrefix;
}

LiveChecker::LiveChecker(const ClusterSnapshot& cluster, double rate, KeyKind wanted, QObject* parent)
    : QObject(parent)
    , m_scratch(checkPrefix(cluster, wanted))
    , m_workload(m_scratch.prefix(), cluster, QRandomGenerator::global()->generate64())
    , m_members(cluster.members)
    , m_interval(std::chrono::duration_cast<Duration>(std::chrono::duration<double>(1 / rate)))
{
    follow(cluster);
    if (checkableKind(cluster, wanted) == KeyKind::Strict)
        m_strict = std::make_unique<StrictWorkload>(prefix(), QRandomGenerator::global()->generate());
    m_clock.start();
    connect(&m_tick, &QTimer::timeout, this, &LiveChecker::proceed);
    m_tick.start(tickInterval);
}

void LiveChecker::follow(const ClusterSnapshot& cluster)
{
    m_workload.follow(cluster);
    m_members.follow(m_workload.cluster().members);
    m_ringMembers = ringMembers(m_workload.cluster());
    m_scratch.setNodes(reachableUrls(m_workload.cluster()));
}

void LiveChecker::stop()
{
    if (m_state != State::Checking)
        return;
    m_state = State::Stopping;
    m_stoppedAt = now();
    m_workload.windDown();
    if (m_strict)
        m_strict->windDown();
}

std::chrono::milliseconds LiveChecker::duration() const
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(m_stoppedAt.value_or(now()).sinceStart);
}

void LiveChecker::proceed()
{
    for (const QByteArray& key : m_strict ? m_strict->takeRetired() : m_workload.takeAbandoned())
        m_scratch.remove({key});
    if (m_strict ? m_strict->isDone() : m_workload.isDone())
        return cleanUp();
    if (m_workload.hasSuspects() && m_viewsAwaited == 0 && std::ranges::count(m_isBusy, true) == 0)
        return askForViews();
    const int first = QRandomGenerator::global()->bounded(Workload::clients);
    for (int i = 0; i < Workload::clients; ++i) {
        const int client = (first + i) % Workload::clients;
        if (m_isBusy[size_t(client)] || !mayBegin())
            continue;
        const QString node = pickNode();
        if (m_strict)
            sendStrict(client, node);
        else if (const std::optional<Request> request = m_workload.next(client, node, now()))
            send(client, node, *request);
    }
}

bool LiveChecker::mayBegin()
{
    if (m_state == State::Stopping)
        return true;
    if (now() < m_nextDue)
        return false;
    m_nextDue = std::max(m_nextDue, now() + -longestBacklog) + m_interval;
    return true;
}

// Members that the others cannot reach are chosen too: their answers are the most likely to be wrong.
QString LiveChecker::pickNode()
{
    QStringList candidates = m_ringMembers;
    candidates.removeIf([this](const QString& name) { return now() < m_avoidedUntil.value(name); });
    if (candidates.isEmpty())
        candidates = m_ringMembers;
    return candidates.at(QRandomGenerator::global()->bounded(static_cast<int>(candidates.size())));
}

void LiveChecker::send(int client, const QString& node, const Request& request)
{
    m_isBusy[size_t(client)] = true;
    const auto done = [this, client, node, request](const ClientResult<ClientValue>& result) {
        noteAnswer(client, node, result);
        m_workload.answered(request, result, now());
        proceed();
    };
    const Key key = *Key::fromBytes(request.key);
    NodeClient& member = m_members.of(node);
    if (request.kind == history::OpKind::Write)
        member.put(key, {.bytes = request.value}, request.context, request.options, this, done);
    else if (request.kind == history::OpKind::Delete)
        member.remove(key, request.context, request.options, this, done);
    else
        member.get(key, request.options, this, done);
}

void LiveChecker::sendStrict(int client, const QString& node)
{
    const std::optional<StrictWorkload::Attempt> attempt = m_strict->next(client, node, now());
    if (!attempt)
        return;
    m_isBusy[size_t(client)] = true;
    const auto done = [this, client, node](const ClientResult<ClientValue>& result) {
        noteAnswer(client, node, result);
        m_strict->answered(client, result, now());
        m_witness = m_strict->witness();
        if (m_witness)
            stop();
        proceed();
    };
    const auto& [name, call, context, options] = *attempt;
    const Key key = *Key::fromBytes(name);
    NodeClient& member = m_members.of(node);
    if (call.kind == history::RegisterCall::Kind::Read)
        member.get(key, options, this, done);
    else if (call.kind == history::RegisterCall::Kind::Increment)
        member.increment(key, call.by, {}, options, this, done);
    else if (call.written)
        member.put(key, {.bytes = *call.written}, context, options, this, done);
    else
        member.remove(key, context, options, this, done);
}

void LiveChecker::noteAnswer(int client, const QString& node, const ClientResult<ClientValue>& result)
{
    m_isBusy[size_t(client)] = false;
    if (!result && result.error().status == 0)
        m_avoidedUntil.insert(node, now() + avoidSilentMember);
}

// A node may answer from an empty disk before follow() has reported the loss. Each member knows its own
// store, so all are asked before a violation is believed.
void LiveChecker::askForViews()
{
    m_views.clear();
    m_viewsAwaited = m_ringMembers.size();
    const auto done = [this](const ClientResult<QJsonObject>& answer) {
        if (const auto view = membersFrom(answer.value_or(QJsonObject())); answer && view)
            m_views.append(*view);
        if (--m_viewsAwaited > 0)
            return;
        m_witness = m_workload.decide(m_views);
        if (m_witness)
            stop();
    };
    for (const QString& member : std::as_const(m_ringMembers))
        m_members.of(member).json(route::members, this, done);
}

void LiveChecker::cleanUp()
{
    m_tick.stop();
    using Sweep = ScratchKeys::Sweep;
    // The removal of a key without final reads may have missed a sibling.
    const bool isUnclear = m_workload.hadUnclearWrite() || counts().unverifiedKeys > 0;
    m_scratch.finish(isUnclear ? Sweep::Always : Sweep::IfRemovalFailed, [this](bool isClean) {
        m_mayHaveLeftKeys = !isClean;
        m_state = State::Finished;
        Q_EMIT finished();
    });
}

} // namespace ringmaster::check
