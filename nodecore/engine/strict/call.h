// SPDX-License-Identifier: GPL-3.0-or-later
// One request for a strict key, from its arrival at a node to its answer.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/request/client_request.h"

#include <functional>
#include <memory>

namespace ringmaster::strict {

struct Call {
    enum class Kind : quint8 {
        Read,
        Write,
        Settle, // decides a vote that its proposer has left open
    };

    Kind kind = Kind::Read;
    PutRequest request; // a read uses only the key, the options and the trace
    PutCallback done;   // null once the call is answered
    MonoTime deadline;
    // Of a read on a node that does not lead the key. Takes over the call if it needs a decision.
    std::function<void(std::shared_ptr<Call>)> passOn = {};
    bool mayExist = false; // a proposal with this write has been sent
    TimerId timer = {};

    bool isAnswered() const { return !done; }
};
using CallPtr = std::shared_ptr<Call>;

// Adds to the error what has become of a write.
inline std::unexpected<RequestFailure> failureOf(const Call& call, Error why)
{
    if (call.mayExist && call.request.idempotencyId.isEmpty())
        why.message += QStringLiteral(" The write may still take effect. A read does not end the doubt.");
    else if (call.mayExist)
        why.message += QStringLiteral(" The write may still take effect: repeat it with the same idempotency "
                                      "id. A read does not end the doubt.");
    else if (call.kind == Call::Kind::Write)
        why.message += QStringLiteral(" This request has written nothing.");
    return std::unexpected(RequestFailure{.error = std::move(why), .quorum = {}, .mayExist = call.mayExist});
}

} // namespace ringmaster::strict
