// SPDX-License-Identifier: GPL-3.0-or-later
// "ringctl health --history": the findings that the members remember.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster::ctl {

// Prints them, the oldest first. nodes: any of the cluster. Fails if no member gives its history.
ClientResult<void> printPastFindings(const QList<QUrl>& nodes, bool asJson);

} // namespace ringmaster::ctl
