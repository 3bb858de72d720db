// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/request_bounds.h"

#include "nodecore/engine/version/crdt/limits.h"

namespace ringmaster {

std::optional<Error> beyondBounds(const PutRequest& request, qsizetype maxValueBytes)
{
    // The limit of a value applies to the result of an update, and not to the update's encoding.
    const qsizetype mostBytes =
        request.isUpdate ? SiblingSet::maxValueBytes : crdt::maxBytesOf(request.contentType, maxValueBytes);
    if (request.content && request.content->size() > mostBytes)
        return Error{
            ErrorCode::TooLarge,
            QStringLiteral("The value has %1 bytes; this cluster takes up to %2. Nothing was written.")
                .arg(request.content->size())
                .arg(mostBytes)};
    if (request.idempotencyId.size() > wire::maxIdempotencyIdBytes)
        return Error{ErrorCode::Malformed,
                     QStringLiteral("The idempotency id has %1 bytes; the limit is %2. Nothing was written.")
                         .arg(request.idempotencyId.size())
                         .arg(wire::maxIdempotencyIdBytes)};
    if (request.replaces.size() > wire::maxReplacedDots)
        return Error{
            ErrorCode::Malformed,
            QStringLiteral("The write names %1 versions to replace; the limit is %2. Nothing was written.")
                .arg(request.replaces.size())
                .arg(wire::maxReplacedDots)};
    if (request.ttl < noTtl || request.ttl > maxTtl || (request.ttl != noTtl && !request.content))
        return Error{
            ErrorCode::Malformed,
            QStringLiteral("Only a value can have a TTL, of at most %1 seconds. Nothing was written.")
                .arg(maxTtl.count())};
    return std::nullopt;
}

std::optional<Error> prefixBeyondBounds(QByteArrayView prefix)
{
    if (prefix.size() <= wire::maxPrefixBytes)
        return std::nullopt;
    return Error{
        ErrorCode::TooLarge,
        QStringLiteral("The prefix has %1 bytes, but a key has at most %2, so no key begins with it.")
            .arg(prefix.size())
            .arg(Key::maxBytes)};
}

} // namespace ringmaster
