// SPDX-License-Identifier: GPL-3.0-or-later
// The findings as "ringctl health" prints them.
#pragma once

#include "nodecore/protocol/health/finding.h"

namespace ringmaster::ctl {

// folder: of the cluster, which each command then names; empty if this machine does not manage the cluster,
// so that a remedy is only advice.
QString healthText(const ClusterHealth& health, const QString& folder);
QJsonObject healthJson(const ClusterHealth& health, const QString& folder);

} // namespace ringmaster::ctl
