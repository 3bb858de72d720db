// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/ttl_writes.h"

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <memory>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostWaitingTtlBytes = 64 * 1024 * 1024;
constexpr qsizetype ttlWriteOverhead = 8192;

std::unexpected<RequestFailure> ttlRefusal(ErrorCode code, const QString& why)
{
    return std::unexpected(RequestFailure{.error = {code, why + u" Nothing was written."_s}, .quorum = {}});
}

struct TtlWrite {
    TtlVerb verb;
    PutRequest request;
    bool isStrict = false;

    // Returns why the request makes no sense; empty if it does.
    QString contradiction() const;
    std::optional<Precondition> unmetCondition(const SiblingSet& found) const;
    RequestResult<void> applyTo(Cell& cell) const;
};

QString TtlWrite::contradiction() const
{
    // A retry reads another context, so no coordinator would recognise the write.
    if (!request.idempotencyId.isEmpty())
        return u"A write that keeps or changes a TTL takes no Idempotency-Key. With If-Match, it takes effect at most once."_s;
    if (request.precondition == Precondition::Absent)
        return u"If-None-Match asks for an absent key, which has no TTL to keep or change."_s;
    if (verb != TtlVerb::Keep)
        return {};
    if (request.ttl != noTtl)
        return u"Give either \"keep_ttl\" or \"ttl_s\"."_s;
    if (!isStrict && !request.replacesAll && request.precondition == Precondition::None &&
        request.context.isEmpty())
        return u"\"keep_ttl\" needs a write that replaces the value: add overwrite=true, If-Match or a context."_s;
    return {};
}

std::optional<Precondition> TtlWrite::unmetCondition(const SiblingSet& found) const
{
    if (request.precondition == Precondition::Present && !isPresent(found))
        return Precondition::Present;
    if (request.precondition != Precondition::Unchanged && request.context.isEmpty())
        return std::nullopt;
    // An absent strict key shows the lowest version, which every context covers.
    const quint64 seen = request.context.counterOf(strictActor);
    const quint64 version = found.counterOf(strictActor);
    const bool isUnchanged =
        isStrict ? seen == version || (seen == 0 && !found.hasValue())
                 : isMet(Precondition::Unchanged, found, request.context, request.contextExpiry);
    return isUnchanged ? std::nullopt : std::optional(Precondition::Unchanged);
}

RequestResult<void> TtlWrite::applyTo(Cell& cell) const
{
    // A renewal never brings a value back, so `If-Match: *` adds nothing to it.
    const bool namesVersion = request.precondition == Precondition::Unchanged || !request.context.isEmpty();
    cell.needsMajority =
        !request.options.demandsSloppy &&
        (namesVersion || (verb == TtlVerb::Keep && request.precondition != Precondition::None));
    if (verb == TtlVerb::SetOnNewest && cell.read.siblingCount() > 1)
        cell.version.reset(); // only a new version removes the others
    if (const std::optional<Precondition> unmet = unmetCondition(cell.read))
        return std::unexpected(
            RequestFailure{.error = {ErrorCode::PreconditionFailed, describeFailed(*unmet)},
                           .quorum = {},
                           .present = cell.read});
    if (verb == TtlVerb::Keep) {
        cell.setValue(request.content);
        cell.contentType = request.contentType;
    } else if (!cell.exists()) {
        return ttlRefusal(ErrorCode::Absent, u"The key has no value."_s);
    } else if (verb == TtlVerb::Set && cell.read.siblingCount() > 1) {
        return ttlRefusal(
            ErrorCode::Conflict,
            u"The key has %1 siblings. Merge them first, or add newest=true to keep only the latest value."_s
                .arg(cell.read.siblingCount()));
    } else if (request.ttl == noTtl) {
        cell.expire(std::nullopt);
    } else {
        cell.expire(Cell::Expiry{.atMs = cell.nowMs + request.ttl.count(), .isRelative = true});
    }
    cell.isChanged = true;
    return {};
}

} // namespace

void TtlWrites::put(const ClientKeys& keys, TtlVerb verb, const PutRequest& request, PutCallback done)
{
    const TtlWrite write{.verb = verb, .request = request, .isStrict = keys.isStrict(request.key)};
    if (const QString why = write.contradiction(); !why.isEmpty())
        return done(ttlRefusal(ErrorCode::Malformed, why));
    if (m_waitingBytes >= mostWaitingTtlBytes)
        return done(ttlRefusal(ErrorCode::Unavailable, u"Too many writes wait at this node; try again."_s));
    const qsizetype bytes = ttlWriteOverhead + request.content.value_or(QByteArray()).size();
    m_waitingBytes += bytes;
    const auto applied = std::make_shared<RequestResult<void>>();
    auto answer = [this, bytes, applied, done = std::move(done)](const RequestResult<PutResponse>& written) {
        m_waitingBytes -= bytes;
        done(applied->and_then([&written] { return written; }));
    };
    m_updates.run({.keys = keys,
                   .key = request.key,
                   .isWrite = true,
                   .needsNoValue = request.needsNoValue,
                   .function = [write, applied](Cell& cell) { *applied = write.applyTo(cell); },
                   .done = std::move(answer),
                   .deadline = QDeadlineTimer(request.options.timeout),
                   .options = request.options});
}

} // namespace ringmaster
