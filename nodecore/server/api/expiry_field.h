// SPDX-License-Identifier: GPL-3.0-or-later
// The header field X-Ring-Expires-Ms, with which a write keeps the exact expiry of the value that it
// replaces. It is no parameter, because nodes of earlier releases refuse unknown parameters, and ignore
// unknown fields.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/base/types.h"
#include "nodecore/server/http/request.h"

#include <optional>

namespace ringmaster {

// Returns the value for PutRequest::endsAt, or Malformed.
[[nodiscard]] inline Result<std::optional<WallTime>> expiryFieldOf(const HttpRequest& request)
{
    const std::optional<QByteArrayView> field = request.field("X-Ring-Expires-Ms");
    if (!field)
        return std::nullopt;
    if (const qint64 ms = field->toLongLong(); ms > 0)
        return WallTime{ms};
    return failure(
        ErrorCode::Malformed,
        QStringLiteral("X-Ring-Expires-Ms must be the expires_ms of a read. Nothing was written."));
}

} // namespace ringmaster
