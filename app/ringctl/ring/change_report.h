// SPDX-License-Identifier: GPL-3.0-or-later
// Formats the plan and the progress of a change of the ring as text and as JSON. Pure.
#pragma once

#include "nodecore/protocol/answers/ring_change.h"

#include <QJsonArray>
#include <QJsonObject>

namespace ringmaster::ctl {

// The load before and after, the transfers between nodes, the estimated time, and the risks.
QString planText(const ClientPlan& plan);
QJsonObject planJson(const ClientPlan& plan);

// The transfers that are running now; empty if there are none.
QString transfersText(const QList<ClientProgress>& nodes);
QJsonArray transfersJson(const QList<ClientProgress>& nodes);
// "about 42 seconds".
QString timeText(double ms);

// Says that a change may wait for these members, which take no writes.
QString fullMembersText(const QStringList& members);
// One line per member that changes, and the running transfers.
QString progressText(const QList<ClientProgress>& nodes);
QJsonObject progressJson(const QList<ClientProgress>& nodes);

} // namespace ringmaster::ctl
