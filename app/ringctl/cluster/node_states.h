// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/admin/launch/local/node_process.h"

#include <QList>

namespace ringmaster::ctl {

// Finds the running processes of the nodes, and waits up to 2 s until each has reported whether it serves.
void awaitNodeStates(const QList<NodeProcess*>& nodes);

} // namespace ringmaster::ctl
