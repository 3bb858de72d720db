// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/forwarding.h"

#include "nodecore/base/mutant.h"

namespace ringmaster {

namespace {

Duration microseconds(quint64 us)
{
    return std::chrono::microseconds(static_cast<qint64>(std::min<quint64>(us, 3'600'000'000ULL)));
}

std::vector<wire::ReplicaOutcome> outcomesOf(const QuorumReport& report)
{
    std::vector<wire::ReplicaOutcome> outcomes;
    outcomes.reserve(report.answered.size() + report.missing.size());
    for (const QuorumReport::Answer& answer : report.answered) {
        const auto us = std::chrono::duration_cast<std::chrono::microseconds>(answer.after).count();
        outcomes.push_back({answer.node,
                            static_cast<quint8>(answer.role),
                            std::nullopt,
                            static_cast<quint64>(std::max<qint64>(0, us)),
                            {}});
    }
    for (const QuorumReport::Missing& missing : report.missing) {
        outcomes.push_back({missing.node, static_cast<quint8>(missing.role),
                            static_cast<quint8>(missing.reason), 0, missing.detail.left(256)});
    }
    return outcomes;
}

wire::ForwardReply replyWith(const wire::ReplyTo& to, const QuorumReport& report)
{
    wire::ForwardReply reply;
    reply.to = to;
    reply.n = static_cast<quint8>(report.n);
    reply.needed = static_cast<quint8>(report.needed);
    reply.coordinator = report.coordinator;
    reply.replicas = outcomesOf(report);
    return reply;
}

QuorumReport reportOf(const wire::ForwardReply& reply)
{
    QuorumReport report;
    report.answered.reserve(reply.replicas.size());
    report.n = reply.n;
    report.needed = reply.needed;
    report.coordinator = reply.coordinator;
    for (const wire::ReplicaOutcome& outcome : reply.replicas) {
        const ReplicaRole role = outcome.role == 0 ? ReplicaRole::Primary : ReplicaRole::Fallback;
        if (!outcome.missing) {
            report.answered.push_back({outcome.node, role, microseconds(outcome.afterUs)});
            continue;
        }
        const quint8 reason = std::min(*outcome.missing, static_cast<quint8>(MissingReason::NotAsked));
        report.missing.push_back({outcome.node, role, static_cast<MissingReason>(reason), outcome.detail});
    }
    return report;
}

} // namespace

wire::ForwardRequest forwardRequestOf(const PutRequest& request, wire::RequestId id, wire::Budget budget,
                                      HybridClock& stamps)
{
    const std::optional<MonoTime> began =
        request.replacesAll || request.renews ? request.options.beganAt : std::nullopt;
    return {.id = id,
            .budget = budget,
            .key = request.key,
            .content = request.content,
            .context = request.context,
            .quorum = static_cast<quint8>(request.options.quorum.value_or(0)),
            .primaryQuorum = static_cast<quint8>(request.options.primaryQuorum.value_or(0)),
            .sloppy = request.options.sloppy,
            .trace = request.trace,
            .wantsSteps = request.options.wantsTrace,
            .idempotencyId = request.idempotencyId,
            .precondition = request.precondition,
            .replaces = request.replaces,
            .replacesAll = request.replacesAll,
            .ttl = request.ttl,
            .contextExpiry = request.contextExpiry,
            .wantsOwnContext = request.wantsOwnContext,
            .contentType = request.contentType,
            .endsAt = request.endsAt,
            .isUpdate = request.isUpdate,
            .renews = request.renews,
            .seenRenewal = request.seenRenewal,
            .needsMajority = request.needsMajority,
            .keepsExpiry = request.needsMajority && request.keepsExpiry,
            .followsRead = request.followsRead && !request.needsMajority,
            .began = began ? stamps.at(*began) : 0};
}

PutRequest putRequestOf(wire::ForwardRequest message)
{
    RequestOptions options;
    if (message.quorum > 0)
        options.quorum = message.quorum;
    options.primaryQuorum = message.primaryQuorum;
    options.sloppy = message.sloppy;
    options.timeout = std::chrono::milliseconds(message.budget.ms);
    options.wantsTrace = message.wantsSteps;
    options.receivedAt = message.sentAt;
    options.beganAt = message.beganAt;
    return {.key = std::move(message.key),
            .content = std::move(message.content),
            .context = std::move(message.context),
            .options = options,
            .idempotencyId = std::move(message.idempotencyId),
            .trace = message.trace,
            .precondition =
                isMutant(Mutant::ForgetForwardedConditions) ? Precondition::None : message.precondition,
            .replaces = std::move(message.replaces),
            .replacesAll = message.replacesAll,
            .ttl = message.ttl,
            .contextExpiry = message.contextExpiry,
            .wantsOwnContext = message.wantsOwnContext,
            .contentType = std::move(message.contentType),
            .endsAt = message.endsAt,
            .isUpdate = message.isUpdate,
            .forwarder = message.forwarder,
            .renews = message.renews,
            .needsMajority = message.needsMajority,
            .seenRenewal = message.seenRenewal,
            .keepsExpiry = message.keepsExpiry,
            .followsRead = message.followsRead};
}

wire::ForwardReply forwardReply(const wire::ReplyTo& to, const RequestResult<PutResponse>& result)
{
    wire::ForwardReply reply = replyWith(to, result ? result->quorum : result.error().quorum);
    if (result) {
        reply.dot = result->dot;
        reply.set = result->siblings.encoded();
        reply.shownAt = result->siblings.shownAt();
    } else {
        reply.error = result.error().error;
        reply.mayExist = result.error().mayExist;
        if (const std::optional<SiblingSet>& present = result.error().present) {
            reply.set = present->encoded();
            reply.shownAt = present->shownAt();
        }
    }
    return reply;
}

RequestResult<PutResponse> putResultOf(const Key& key, const wire::ForwardReply& reply)
{
    Result<SiblingSet> set = SiblingSet::decode(key, reply.set);
    if (set && reply.shownAt)
        set->hideExpired(*reply.shownAt);
    if (reply.error) {
        RequestFailure failure{*reply.error, reportOf(reply), reply.mayExist};
        if (reply.error->code == ErrorCode::PreconditionFailed && set)
            failure.present = std::move(*set);
        return std::unexpected(std::move(failure));
    }
    if (!set)
        return std::unexpected(RequestFailure{set.error(), reportOf(reply), true});
    return PutResponse{reply.dot, std::move(*set), reportOf(reply)};
}

RequestFailure forwardUnanswered(const QString& coordinator, ErrorCode code, const QString& whatHappened)
{
    RequestFailure failure;
    failure.mayExist = true;
    failure.error.code = code;
    failure.error.message =
        QStringLiteral("%1 coordinated this write and %2. The write may exist: read the key before you "
                       "try again.")
            .arg(coordinator, whatHappened);
    return failure;
}

RequestFailure notAReplica(const QString& self)
{
    RequestFailure failure;
    failure.error.code = ErrorCode::Unavailable;
    failure.error.message =
        QStringLiteral("The ring is changing: %1 is not a replica of this key. Nothing was written; try "
                       "again.")
            .arg(self);
    return failure;
}

} // namespace ringmaster
