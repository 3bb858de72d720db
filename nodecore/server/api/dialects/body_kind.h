// SPDX-License-Identifier: GPL-3.0-or-later
// What kind of body a request has, by its Content-Type, and the body as JSON.
#pragma once

#include "nodecore/server/http/request.h"

#include <QJsonObject>

namespace ringmaster {

enum class BodyKind : quint8 {
    Json, // also if the request has no Content-Type
    Form, // application/x-www-form-urlencoded
    Other
};

BodyKind bodyKindOf(const HttpRequest& request);

// The JSON object in the body. Malformed if the body is anything else.
[[nodiscard]] Result<QJsonObject> jsonBodyOf(const HttpRequest& request);

} // namespace ringmaster
