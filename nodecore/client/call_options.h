// SPDX-License-Identifier: GPL-3.0-or-later
// What ClientOptions mean for a request.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

// How long the client waits for the answer.
std::chrono::milliseconds answerTimeout(const ClientOptions& options);
// Returns nothing, or the query with its '?'.
QByteArray queryOf(const ClientOptions& options, bool write, std::chrono::seconds ttl = {});

} // namespace ringmaster
