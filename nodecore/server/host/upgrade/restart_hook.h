// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/base/result.h"

#include <functional>

namespace ringmaster {

// Asks the program around a node to restart it. The program calls `answer` once, on the node's thread: with
// the reason why it does not restart, or with success before it begins to drain. protocolInUse: the version
// of the peer protocol that the next program must speak.
using RestartHook = std::function<void(quint16 protocolInUse, std::function<void(Result<void>)> answer)>;

} // namespace ringmaster
