// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/body_kind.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/server/http/fields.h"

namespace ringmaster {

BodyKind bodyKindOf(const HttpRequest& request)
{
    const auto field = request.onlyField("Content-Type");
    if (!field)
        return BodyKind::Other;
    if (!*field)
        return BodyKind::Json;
    if (namesMediaType(**field, "application/json"))
        return BodyKind::Json;
    return namesMediaType(**field, "application/x-www-form-urlencoded") ? BodyKind::Form : BodyKind::Other;
}

Result<QJsonObject> jsonBodyOf(const HttpRequest& request)
{
    if (bodyKindOf(request) != BodyKind::Json)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The body has to be JSON, with the Content-Type application/json."));
    auto object = bodyObject(request.body);
    if (!object)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The body is not understood: %1.").arg(object.error()));
    return *std::move(object);
}

} // namespace ringmaster
