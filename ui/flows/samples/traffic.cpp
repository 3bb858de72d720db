// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/samples/traffic.h"

#include "nodecore/lab/check/continuity.h"
#include "ui/session/failed_traces.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/journal.h"

#include <QDateTime>
#include <QRandomGenerator>

namespace ringmaster {
namespace {

constexpr int mostTrafficInFlight = 128;
constexpr int trafficTimeoutMs = 2000;
constexpr int readEvery = 3; // the others are writes
constexpr qsizetype readBackBatch = 200;

// By the wall clock, as the values expire: the monotonic clock stands still while the computer sleeps.
MonoTime trafficNow()
{
    return MonoTime(std::chrono::milliseconds(QDateTime::currentMSecsSinceEpoch()));
}

QList<QUrl> nodesOfLargestSide(const Session& session)
{
    QList<QUrl> nodes;
    for (const QString& member : session.facts().sides.value(0).members)
        nodes += session.source().clientOf(member).nodes();
    return nodes.isEmpty() ? session.source().client().nodes() : nodes;
}

QStringList nodesThatAreUp(const ClusterFacts& facts)
{
    QStringList nodes;
    for (const NodeRow& row : facts.nodes) {
        if (row.state == NodeState::Up)
            nodes.append(row.name);
    }
    return nodes;
}

QString anyNodeOf(const QStringList& nodes)
{
    return nodes.at(QRandomGenerator::global()->bounded(nodes.size()));
}

// True if no write waits in a hint, on a node that is away, or on another side.
bool arePrimariesComplete(const ClusterFacts& facts)
{
    return facts.sides.size() == 1 && std::ranges::all_of(facts.nodes, [](const NodeRow& row) {
               return !row.hasRanges || (row.state == NodeState::Up && row.hints == 0);
           });
}

QStringList presentFaults(const Session& session)
{
    QStringList faults;
    for (const Fault& fault : session.faults().board().summary())
        faults.append(faultWords(fault));
    for (const NodeRow& row : session.facts().nodes) {
        if (row.hasRanges && (row.state == NodeState::Down || row.state == NodeState::Stopped))
            faults.append(Traffic::tr("%1 down").arg(row.name));
    }
    return faults;
}

} // namespace

Traffic::Traffic(Session& session)
    : m_session(session)
    , m_prefix("ringmaster-traffic-" + QByteArray::number(QRandomGenerator::global()->generate(), 16) + ':')
    , m_ledger(m_prefix)
{
    connect(&m_beat, &QTimer::timeout, this, &Traffic::beat);
    connect(&m_second, &QTimer::timeout, this, &Traffic::endSecond);
    connect(&session, &Session::factsChanged, this, &Traffic::followCluster);
    connect(&session.faults(), &FaultWatch::changed, this, &Traffic::followCluster);
}

void Traffic::setRate(int perSecond)
{
    if (std::exchange(m_rate, perSecond) == perSecond)
        return;
    m_session.journal().setTraffic(perSecond > 0);
    if (m_phase == Phase::Idle) {
        m_ledger.resetCounts();
        m_score = {.writes = {}, .seconds = {TrafficScore::Second()}};
        m_faults = presentFaults(m_session);
        m_second.start(1000);
        Q_EMIT scored();
    }
    m_phase = perSecond > 0 ? Phase::Running : Phase::LastRequests;
    m_due = 1;
    m_sinceBeat.start();
    if (perSecond > 0) {
        m_refusal.clear();
        m_beat.start(std::clamp(1000 / perSecond, 10, 100));
    } else {
        m_beat.stop();
    }
    windDown();
    Q_EMIT changed();
}

// Requests that cannot be sent fail at once, so a cluster that recovers gets no burst.
void Traffic::beat()
{
    m_due += static_cast<double>(m_sinceBeat.restart()) * m_rate / 1000;
    m_due = std::min(m_due, mostTrafficInFlight / 2.0); // a stall of the window is no failure of the cluster
    const QStringList nodes = nodesThatAreUp(m_session.facts());
    for (; m_due >= 1; --m_due) {
        if (m_remover)
            continue;
        if (!nodes.isEmpty() && m_inFlight < mostTrafficInFlight) {
            send(anyNodeOf(nodes));
            continue;
        }
        FailedRequest request;
        request.number = ++m_turns;
        request.why =
            nodes.isEmpty() ? tr("No node is up.") : tr("Too many requests wait for their answers.");
        request.fate = WriteLedger::Fate::NotStored;
        noteFailure(request);
    }
}

void Traffic::send(const QString& node)
{
    ++m_inFlight;
    NodeClient& client = m_session.source().clientOf(node);
    FailedRequest request;
    request.number = ++m_turns;
    request.node = node;
    QElapsedTimer waited;
    waited.start();
    const auto end = [this, waited](const FailedRequest& sent, const auto& result) {
        endRequest(sent, result, static_cast<double>(waited.nsecsElapsed()) / 1e6);
    };
    if (const std::optional<Key> key = m_ledger.keyToRead();
        key && (m_turns % readEvery == 0 || m_ledger.isFull())) {
        request.key = key->bytes();
        return client.get(*key, {.timeoutMs = trafficTimeoutMs}, this,
                          [=](const ClientResult<ClientValue>& result) { end(request, result); });
    }
    const WriteLedger::Write write = m_ledger.beginWrite(node);
    request.key = write.key.bytes();
    request.value = write.value;
    client.put(write.key, {.bytes = write.value, .ttl = WriteLedger::valuesLast}, write.context,
               {.timeoutMs = trafficTimeoutMs}, this, [=, this](const ClientResult<ClientValue>& result) {
                   m_ledger.endWrite(write, result, trafficNow());
                   end(request, result);
               });
}

void Traffic::noteFailure(FailedRequest request)
{
    ++m_score.failed;
    ++m_score.seconds.last().failed;
    request.at = QTime::currentTime();
    m_failures.prepend(request);
    m_failures.resize(std::min(m_failures.size(), mostFailuresKept));
}

void Traffic::endRequest(FailedRequest request, const ClientResult<ClientValue>& result, double waitedMs)
{
    m_score.longestWaitMs = std::max(m_score.longestWaitMs, waitedMs);
    if (result) {
        ++m_score.seconds.last().answered;
    } else {
        const ClientError& error = result.error();
        request.why =
            error.word == ErrorWord::NoAnswer ? tr("%1 did not answer.").arg(request.node) : error.message;
        request.trace = error.quorum ? error.quorum->trace : QString();
        request.fate = error.mayExist ? WriteLedger::Fate::Unknown : WriteLedger::Fate::NotStored;
        FailedTraces::of(m_session).fetch(request.trace, request.node);
        noteFailure(request);
        if (error.status == 401 || error.status == 403) {
            m_refusal = error.message;
            setRate(0);
        }
    }
    --m_inFlight;
    windDown();
}

void Traffic::endSecond()
{
    m_score.writes = m_ledger.counts();
    m_score.seconds.append(TrafficScore::Second());
    if (m_score.seconds.size() > TrafficScore::secondsKept)
        m_score.seconds.removeFirst();
    Q_EMIT scored();
    if (m_phase == Phase::Running || m_ledger.hasSuspects())
        readBack();
    windDown();
}

void Traffic::followCluster()
{
    if (m_phase == Phase::Idle)
        return;
    if (std::ranges::contains(m_session.faults().board().faults(), Fault::Kind::Clock, &Fault::kind))
        m_clockFaultEnds.setRemainingTime(WriteLedger::valuesLast);
    const QStringList before = std::exchange(m_faults, presentFaults(m_session));
    for (const QString& fault : std::as_const(m_faults)) {
        if (!before.contains(fault))
            m_score.seconds.last().faults.append(fault);
    }
    const ClusterFacts& facts = m_session.facts();
    const QString state = nodesThatAreUp(facts).join(u' ') + QString::number(facts.sides.size()) +
                          (arePrimariesComplete(facts) ? u'+' : u'-');
    if (std::exchange(m_clusterState, state) == state)
        return;
    m_ledger.readAllAgain();
    if (m_phase == Phase::LastReads)
        m_phase = Phase::LastRequests;
}

// In a split, only the side of the node that took a write has that write.
void Traffic::readBack()
{
    const QStringList nodes = nodesThatAreUp(m_session.facts());
    if (nodes.isEmpty())
        return;
    QMap<QString, QList<WriteLedger::Write>> byNode;
    for (const WriteLedger::Write& write : m_ledger.beginReadBack(trafficNow()))
        byNode[nodes.contains(write.node) ? write.node : anyNodeOf(nodes)].append(write);
    for (const auto& [node, writes] : byNode.asKeyValueRange()) {
        for (qsizetype at = 0; at < writes.size(); at += readBackBatch)
            readBackThrough(node, writes.mid(at, readBackBatch));
    }
}

void Traffic::readBackThrough(const QString& node, const QList<WriteLedger::Write>& writes)
{
    using Read = WriteLedger::Read;
    const ClusterFacts& facts = m_session.facts();
    const Read read =
        arePrimariesComplete(facts) && m_clockFaultEnds.hasExpired() ? Read::Final : Read::Partial;
    ClientOptions options{.timeoutMs = trafficTimeoutMs};
    if (read == Read::Final)
        options.quorum = options.primaryQuorum = check::replicasIn(facts.snapshot);
    else if (facts.sides.size() > 1 || nodesThatAreUp(facts).size() < facts.snapshot.readQuorum)
        options.quorum = 1;
    QList<ClientBatchEntry> entries;
    for (const WriteLedger::Write& write : writes)
        entries.append({.key = write.key});
    const auto take = [this, writes, read](const ClientResult<QList<ClientResult<ClientValue>>>& results) {
        for (qsizetype at = 0; at < writes.size(); ++at) {
            const WriteLedger::Fate fate = m_ledger.endReadBack(
                writes.at(at), results ? results->at(at) : std::unexpected(results.error()), read);
            const auto failure = std::ranges::find(m_failures, writes.at(at).value, &FailedRequest::value);
            if (failure != m_failures.end() && fate != WriteLedger::Fate::Unknown)
                failure->fate = fate;
        }
        --m_readsBack;
        windDown();
    };
    ++m_readsBack;
    m_session.source().clientOf(node).batch(entries, options, this, take);
}

// Takes the next step towards the end, if no request is under way.
void Traffic::windDown()
{
    if (m_phase == Phase::Idle || m_phase == Phase::Running || m_inFlight > 0 || m_remover)
        return;
    if (std::exchange(m_phase, Phase::LastReads) == Phase::LastRequests) {
        m_ledger.readAllAgain();
        readBack();
    }
    if (m_readsBack > 0 || m_ledger.hasSuspects())
        return;
    const WriteLedger::Leftovers left = m_ledger.takeKeys();
    m_phase = Phase::Idle;
    m_second.stop();
    m_score.writes = m_ledger.counts();
    m_areKeysLeft = left.areOthersLeft;
    m_remover = std::make_unique<KeyRemover>(nodesOfLargestSide(m_session), m_retries);
    connect(m_remover.get(), &KeyRemover::keyFailed, this, [this] { m_areKeysLeft = true; });
    connect(m_remover.get(), &KeyRemover::keyFailed, this, &Traffic::endRemoval, Qt::QueuedConnection);
    connect(m_remover.get(), &KeyRemover::keyRemoved, this, &Traffic::endRemoval, Qt::QueuedConnection);
    for (const KeyToRemove& key : left.removable)
        m_remover->add(key);
    Q_EMIT scored();
    endRemoval();
}

void Traffic::endRemoval()
{
    if (!m_remover || !m_remover->isIdle())
        return;
    m_remover.reset();
    if (!m_refusal.isEmpty())
        Q_EMIT said(tr("The traffic has ended: %1").arg(m_refusal));
    else if (m_areKeysLeft)
        Q_EMIT said(tr("The traffic has ended. Keys that could not be removed expire within %1 minutes.")
                        .arg(WriteLedger::valuesLast.count()));
    else
        Q_EMIT said(tr("The traffic has ended, and its keys are removed."));
    Q_EMIT changed();
}

} // namespace ringmaster
