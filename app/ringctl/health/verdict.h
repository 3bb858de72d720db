// SPDX-License-Identifier: GPL-3.0-or-later
// The verdict of "ringctl health", for the commands that show it below a table of their own.
#pragma once

#include "nodecore/admin/health/health_check.h"

namespace ringmaster::ctl {

ClusterHealth awaitHealth(const QList<QUrl>& nodes, const ManagerView& view);
// The verdict, and a line for each finding.
QString verdictText(const ClusterHealth& health);

} // namespace ringmaster::ctl
