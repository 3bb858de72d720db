// SPDX-License-Identifier: GPL-3.0-or-later
// The bodies of the Express dialect's requests. Malformed with a sentence for the client if a member is
// missing or has the wrong type; unknown members are ignored, as the original did.
#pragma once

#include "nodecore/server/http/request.h"

namespace ringmaster::express {

struct WriteBody {
    std::optional<QByteArray> value; // UTF-8
    QByteArray clock;                // as it came; empty: none
};

// JSON or a form, as the Content-Type says.
[[nodiscard]] Result<WriteBody> parseWriteBody(const HttpRequest& request);

// {"node": {"address": "host:port"}, "predict": true}: returns the address.
[[nodiscard]] Result<QString> parseRingAddBody(const HttpRequest& request);

} // namespace ringmaster::express
