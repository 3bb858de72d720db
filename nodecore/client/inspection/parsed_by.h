// SPDX-License-Identifier: GPL-3.0-or-later
// Connects a call that returns JSON with a function that reads it.
#pragma once

#include "nodecore/client/client_json.h"

namespace ringmaster {

// Returns a callback that passes the parsed answer to `done`, or the error "bad_answer".
template <class T>
ClientCallback<QJsonObject> parsedBy(Parsed<T> (*parse)(const QJsonObject&), ClientCallback<T> done)
{
    return [parse, done = std::move(done)](const ClientResult<QJsonObject>& answer) {
        if (!answer)
            return done(std::unexpected(answer.error()));
        Parsed<T> value = parse(*answer);
        if (value)
            return done(std::move(*value));
        done(std::unexpected(badAnswer({}, value.error())));
    };
}

} // namespace ringmaster
