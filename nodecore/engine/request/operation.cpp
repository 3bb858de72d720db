// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/operation.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/request/shortage.h"

#include <QStringList>

#include <algorithm>

namespace ringmaster {

std::vector<NodeId> OperationPorts::nodesWithHints() const
{
    std::vector<NodeId> nodes = peers.rings().nodes();
    for (const NodeId former : strict.formerMembers()) {
        if (std::ranges::count(nodes, former) == 0)
            nodes.push_back(former);
    }
    return nodes;
}

QString describeQuorum(const QuorumReport& report, const PeerDirectory& peers)
{
    return describeShortage(Shortage::Replicas, report, peers);
}

namespace {

QString describe(RequestEffect effect)
{
    switch (effect) {
    case RequestEffect::OnlyRead:
        return {};
    case RequestEffect::NothingWritten:
        return QStringLiteral(" Nothing was written.");
    case RequestEffect::MayBeWritten:
        return QStringLiteral(" The write may be on some replicas and still become visible: read the key "
                              "before you try again.");
    }
    return {};
}

Shortage shortageOf(const QuorumTally& tally)
{
    if (tally.verdict() == QuorumTally::Verdict::Met)
        return Shortage::Others;
    return tally.verdict() == tally.verdict(0) ? Shortage::Replicas : Shortage::Primaries;
}

RequestFailure failed(ErrorCode code, const QString& what, Shortage shortage, const QuorumTally& tally, int n,
                      const PeerDirectory& peers, RequestEffect effect)
{
    RequestFailure failure;
    failure.quorum = completedReport(tally, n, peers);
    failure.mayExist = effect == RequestEffect::MayBeWritten;
    failure.error.code = code;
    failure.error.message = what + describeShortage(shortage, failure.quorum, peers) + describe(effect);
    return failure;
}

} // namespace

bool isAbout(const wire::ReplyTo& reply, quint64 subject)
{
    return reply.subject == subject || isMutant(Mutant::RepeatRequestIds);
}

SiblingSet shownByEarliestClock(SiblingSet merged, const Clock& own, std::optional<WallTime> earliestOther)
{
    if (!merged.hasExpiry())
        return merged;
    const WallTime now = own.wallNow();
    merged.hideExpired(now);
    if (merged.hidesValue())
        merged.hideExpired(std::min(now, earliestOther.value_or(now)));
    return merged;
}

QString describeMissing(MissingReason reason, const QString& detail)
{
    switch (reason) {
    case MissingReason::Unreachable:
        return QStringLiteral("is unreachable");
    case MissingReason::NoAnswer:
        return QStringLiteral("did not answer in time");
    case MissingReason::Overloaded:
        return QStringLiteral("is overloaded");
    case MissingReason::Refused:
        return QStringLiteral("refused: %1").arg(detail);
    case MissingReason::NotAsked:
        return QStringLiteral("was not asked, because too few replicas were left for the quorum");
    }
    return {};
}

wire::Budget OperationTime::budgetUntil(MonoTime deadline, MonoTime now)
{
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - now);
    const auto sentAt = std::chrono::floor<std::chrono::milliseconds>(now.sinceStart);
    return {static_cast<quint32>(std::clamp<qint64>(left.count(), 1, 3'600'000)),
            static_cast<quint64>(std::max<qint64>(0, sentAt.count()))};
}

std::vector<NodeId> replicasOf(const RingView& rings, Slot slot)
{
    std::vector<NodeId> replicas = rings.current().preferenceList(slot);
    if (rings.isChanging()) {
        for (const NodeId node : rings.incoming(slot))
            replicas.push_back(node);
    }
    return replicas;
}

namespace {

QuorumTally::Needed inEachRing(const RingView& rings, int needed)
{
    return {std::min(needed, rings.current().replicas()), std::min(needed, rings.next().replicas())};
}

} // namespace

QuorumTally::Needed answersNeeded(const RingView& rings, const RequestOptions& options,
                                  int Replication::*byDefault)
{
    if (options.quorum)
        return inEachRing(rings, *options.quorum);
    return {rings.replication().*byDefault, rings.nextReplication().*byDefault};
}

QuorumTally::Needed primariesNeeded(const RingView& rings, const RequestOptions& options)
{
    return inEachRing(rings, options.primaryQuorum.value_or(0));
}

namespace {

QuorumTally::Rings ringsOf(const RingView& rings, NodeId node, Slot slot)
{
    if (!rings.isChanging())
        return QuorumTally::Rings::Both;
    const bool isNow = rings.current().isPrimary(node, slot);
    const bool willBe = rings.next().isPrimary(node, slot);
    return isNow && willBe ? QuorumTally::Rings::Both
           : isNow         ? QuorumTally::Rings::Current
                           : QuorumTally::Rings::Next;
}

} // namespace

void addPrimaries(QuorumTally& tally, const std::vector<NodeId>& replicas, Slot slot,
                  const PeerDirectory& peers)
{
    for (const NodeId node : replicas) {
        const QuorumTally::Rings rings = ringsOf(peers.rings(), node, slot);
        if (tally.isCandidate(node)) {
            tally.setRings(node, rings);
            continue;
        }
        tally.addCandidate(node, ReplicaRole::Primary, rings);
        if (!peers.isReachable(node))
            tally.markMissing(node, MissingReason::Unreachable);
    }
}

void addFallbacks(QuorumTally& tally, const std::vector<NodeId>& walk, const std::vector<NodeId>& replicas,
                  const PeerDirectory& peers)
{
    auto away = std::count_if(replicas.begin(), replicas.end(),
                              [&peers](NodeId node) { return !peers.isReachable(node); });
    for (auto node = walk.begin(); node != walk.end() && away > 0; ++node) {
        const bool isReplica = std::find(replicas.begin(), replicas.end(), *node) != replicas.end();
        if (isReplica || !peers.isReachable(*node))
            continue;
        tally.addCandidate(*node, ReplicaRole::Fallback);
        --away;
    }
}

QuorumReport completedReport(const QuorumTally& tally, int n, const PeerDirectory& peers)
{
    QuorumReport report = tally.report();
    report.n = n;
    report.coordinator = peers.self();
    return report;
}

RequestFailure quorumNotMet(const QuorumTally& tally, int n, const PeerDirectory& peers, RequestEffect effect)
{
    QuorumTally concluded = tally;
    concluded.markUnaskedMissing();
    return failed(ErrorCode::QuorumNotMet, QStringLiteral("The quorum was not met: "), shortageOf(tally),
                  concluded, n, peers, effect);
}

RequestFailure mintFailed(const Error& why, const QuorumTally& tally, int n, const PeerDirectory& peers)
{
    RequestFailure failure{why, completedReport(tally, n, peers), why.code == ErrorCode::Internal};
    if (isMutant(Mutant::DenyWritesOfFailedSyncs))
        failure.mayExist = false;
    if (failure.mayExist)
        failure.error.message +=
            QStringLiteral(
                " The write may still be on the disk of %1 and become visible when that node restarts: read "
                "the key before you try again.")
                .arg(peers.nameOf(peers.self()));
    return failure;
}

RequestFailure absenceNotProven(const QuorumTally& tally, int n, const PeerDirectory& peers)
{
    return failed(ErrorCode::QuorumNotMet, {}, Shortage::Proof, tally, n, peers, RequestEffect::OnlyRead);
}

RequestFailure deadlinePassed(QuorumTally& tally, int n, const PeerDirectory& peers, RequestEffect effect)
{
    tally.markUnansweredMissing();
    return failed(ErrorCode::DeadlinePassed, QStringLiteral("The deadline passed: "), shortageOf(tally),
                  tally, n, peers, effect);
}

RequestFailure hintsUnheard(const std::vector<NodeId>& silent, QuorumReport report,
                            const PeerDirectory& peers)
{
    QStringList names;
    for (const NodeId node : silent)
        names << peers.nameOf(node);
    const QString message = QStringLiteral("The deadline passed: %1 did not answer, and may have hints for "
                                           "keys that no replica has yet. Try again in a moment.");
    report.coordinator = peers.self();
    return {.error = {ErrorCode::DeadlinePassed, message.arg(names.join(u", "))},
            .quorum = std::move(report)};
}

bool sendOrMarkMissing(QuorumTally& tally, Transport& transport, NodeId to, const QByteArray& message)
{
    switch (transport.send(to, message)) {
    case SendResult::Queued:
        return true;
    case SendResult::NoLink:
        tally.markMissing(to, MissingReason::Unreachable);
        return false;
    case SendResult::Overloaded:
        tally.markMissing(to, MissingReason::Overloaded);
        return false;
    }
    return false;
}

Error keyChangesItsKind()
{
    return {ErrorCode::Unavailable, QStringLiteral("A strict prefix of this key is being added or removed. "
                                                   "Nothing was read or written; try again in a moment.")};
}

QString describeFailed(Precondition precondition)
{
    switch (precondition) {
    case Precondition::Absent:
        return QStringLiteral("The key has a value already. Nothing was written.");
    case Precondition::Present:
        return QStringLiteral("The key has no value. Nothing was written.");
    default:
        return QStringLiteral("The key has changed since the read that this write is based on. Nothing was "
                              "written. Read the key again, and write with the context of that read.");
    }
}

RequestFailure idempotencyIdReused()
{
    return {{ErrorCode::Conflict,
             QStringLiteral("This idempotency id already belongs to a different write to this key. Nothing "
                            "was written. Use a new id for each write.")},
            {},
            false};
}

} // namespace ringmaster
