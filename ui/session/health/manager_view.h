// SPDX-License-Identifier: GPL-3.0-or-later
// What the window knows of a cluster besides the answers of its nodes.
#pragma once

#include "nodecore/admin/health/health_check.h"

namespace ringmaster {

class ClusterSource;

ManagerView managerViewOf(const ClusterSource& source);
// The addresses of all nodes that are processes of this machine.
QList<QUrl> localUrlsOf(const ClusterSource& source);

} // namespace ringmaster
