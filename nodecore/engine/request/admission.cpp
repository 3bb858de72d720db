// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/admission.h"

#include <algorithm>
#include <memory>

namespace ringmaster {

std::optional<RequestFailure> validateQuorums(const PeerDirectory& peers, const RequestOptions& options,
                                              const char* quorumName)
{
    // While N changes, allow the larger N: another node may know only one of the two.
    const int n = std::max(peers.ring().replicas(), peers.rings().next().replicas());
    const auto malformed = [](const QString& message) {
        return RequestFailure{{ErrorCode::Malformed, message}, {}, false};
    };
    if (peers.ring().isEmpty()) {
        return RequestFailure{
            {ErrorCode::Unavailable, QStringLiteral("This node has not joined a ring yet.")}, {}, false};
    }
    if (options.quorum && (*options.quorum < 1 || *options.quorum > n)) {
        return malformed(QStringLiteral("%1=%2 is not a valid quorum: use 1 to %3, the number of replicas.")
                             .arg(QLatin1String(quorumName))
                             .arg(*options.quorum)
                             .arg(n));
    }
    if (options.primaryQuorum && (*options.primaryQuorum < 0 || *options.primaryQuorum > n)) {
        return malformed(QStringLiteral("p%1=%2 is not a valid quorum: use 0 to %3, the number of replicas.")
                             .arg(QLatin1String(quorumName))
                             .arg(*options.primaryQuorum)
                             .arg(n));
    }
    return std::nullopt;
}

OperationTime timeLimitsOf(const RequestOptions& options, MonoTime now)
{
    return {now,
            now + std::clamp<Duration>(options.timeout, std::chrono::milliseconds(1), maxRequestTimeout)};
}

void admitWrite(LargeRequests& largeWrites, MonoTime now, PendingWrite&& write, const WriteStep& next)
{
    if (largeWrites.isSmall(write.request.key, write.bodyBytes(), now))
        return next(std::move(write));
    const auto waiting = std::make_shared<PendingWrite>(std::move(write));
    const auto begin = [waiting, next](std::optional<LargeRequests::Permit> permit) {
        PendingWrite admitted = std::move(*waiting);
        if (permit) {
            admitted.permit = std::move(*permit);
            return next(std::move(admitted));
        }
        const bool isNamed = !admitted.request.idempotencyId.isEmpty();
        const Error why = tooManyLargeRequests(
            isNamed ? QStringLiteral("This attempt wrote nothing, but an earlier attempt with the same "
                                     "idempotency id may still become visible.")
                    : QStringLiteral("Nothing was written."));
        admitted.fail({.error = why, .quorum = {}, .mayExist = isNamed});
    };
    largeWrites.admit(waiting->request.key, waiting->bodyBytes(), waiting->time.deadline, begin);
}

Error tooManyLargeRequests(const QString& whatWasDone)
{
    return {ErrorCode::Unavailable,
            QStringLiteral(
                "This node is already processing as many large values as its memory allows. %1 Try again "
                "in a moment, or ask another node.")
                .arg(whatWasDone)};
}

} // namespace ringmaster
