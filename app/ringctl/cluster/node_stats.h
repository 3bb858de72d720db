// SPDX-License-Identifier: GPL-3.0-or-later
// The statistics of all nodes, for the parts of "ringctl status".
#pragma once

#include "app/ringctl/parts/member_calls.h"

#include <QJsonObject>
#include <QMap>

namespace ringmaster::ctl {

using StatsByNode = QMap<QString, QJsonObject>; // answers of /api/v1/stats

// Asks the reachable members of the ring. Those that do not answer are left out.
StatsByNode statsOf(Members members);

} // namespace ringmaster::ctl
