// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a write from running after its client has given up on a node that stood still.
//
// Such a client repeats its write elsewhere, and goes on to later ones, while the first attempt waits in the
// node's socket or in its queues. The node sees on its monotonic clock that it has stood still. So it asks
// here before each step by which a write may take effect. A closed connection would prove nothing: a proxy
// may keep it open, and `nc` closes its half at once.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/wire/message.h"

#include <optional>

namespace ringmaster {

// Returns the refusal of a write that has arrived before the end of a hang.
[[nodiscard]] std::optional<RequestFailure> refusalIfLate(const PutRequest& write, const Timers& timers,
                                                          MonoTime now);

// Answers the ForwardCheck for a write that this node has forwarded, and whose reply it still expects.
wire::ForwardCheck answerForAwaited(wire::RequestId id, const PutRequest& write, MonoTime deadline,
                                    const Timers& timers, MonoTime now);

} // namespace ringmaster
