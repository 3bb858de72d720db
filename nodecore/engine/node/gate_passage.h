// SPDX-License-Identifier: GPL-3.0-or-later
// Lets a request wait at the KeyGate.
#pragma once

#include "nodecore/engine/node/key_gate.h"
#include "nodecore/engine/request/client_request.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

// The failure of a request that has reached no replica.
inline RequestFailure unanswered(Error refusal)
{
    return {.error = std::move(refusal), .quorum = {}};
}

// Calls begin when the request's key is in memory, and takes the wait off its timeout.
template <class Request, class Callback, class Begin>
void passGate(KeyGate& gate, Request&& request, Callback&& done, Begin begin)
{
    constexpr bool isWrite = std::is_same_v<Request, PutRequest>;
    constexpr auto access = isWrite ? KeyGate::Access::Write : KeyGate::Access::Read;
    if (gate.isOpen(request.key, access))
        return begin(std::forward<Request>(request), std::forward<Callback>(done));
    const Key key = request.key;
    const Duration timeout = std::min<Duration>(request.options.timeout, maxRequestTimeout);
    gate.wait(
        key, access, timeout,
        [request = std::forward<Request>(request), done = std::forward<Callback>(done),
         begin](Duration left) mutable {
            request.options.timeout = left;
            if (left > Duration::zero())
                return begin(std::move(request), std::move(done));
            RequestFailure late = unanswered(
                {ErrorCode::DeadlinePassed,
                 QStringLiteral("The deadline passed while this node waited for its disk. This request has "
                                "written nothing. Try again, or ask another node.")});
            if constexpr (isWrite)
                late.mayExist = !request.idempotencyId.isEmpty(); // by an earlier attempt
            done(std::unexpected(std::move(late)));
        });
}

} // namespace ringmaster
